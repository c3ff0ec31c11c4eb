# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The owner of a WordPress at its dashboard, in Chromium."""

from __future__ import annotations

import time
import urllib.parse
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import NamedTuple

from playwright.sync_api import Locator, Page

from .dashboard_packages import Package
from .in_nodes.people import PASSWORD, USER
from .report import LabError
from .tools.browser import chromium

PATIENCE_S = 600


class Result(NamedTuple):
    """From the click to the whole page that answers it, and that page's text."""

    seconds: float
    text: str


class Owner:
    """Each action returns what the owner reads, also of a failure. Elements are found in any language."""

    def __init__(self, page: Page, url: str) -> None:
        self.page, self._url = page, url
        page.set_default_timeout(PATIENCE_S * 1000)
        page.on("dialog", lambda question: question.accept())

    def _text(self) -> str:
        """Of the frames too, without the menus where the page has any."""
        read = "(document.querySelector('#wpbody-content') ?? document.body)?.innerText ?? ''"
        return " ".join(" ".join(frame.evaluate(read) for frame in self.page.frames).split())

    def _find(self, selector: str) -> Locator:
        """In a page that has loaded, so there is nothing to wait for."""
        found = self.page.locator(selector)
        if not found.count():
            raise LabError(f"{self.page.url} has no {selector}: {self._text()[:2000]}")
        return found.first

    def _follow(self, selector: str) -> Result:
        target, began = self._find(selector), time.monotonic()
        with self.page.expect_navigation():
            target.click()
        return Result(time.monotonic() - began, self._text())

    def _ajax(self, selector: str, outcome: str) -> str:
        self._find(selector).click()
        # The second is what an answer becomes that is not WordPress' own.
        shown = self.page.locator(f"{outcome}, #unknown_error").locator("visible=true").first
        return " ".join(shown.inner_text().split())

    def open(self, path: str) -> str:
        self.page.goto(self._url + path)
        return self._text()

    def log_in(self, name: str = USER, password: str = PASSWORD) -> str:
        self.open("/wp-login.php?redirect_to=" + urllib.parse.quote(f"{self._url}/wp-admin/plugins.php"))
        # The page moves the focus after a while, which would spoil typing.
        for field, value in (("#user_login", name), ("#user_pass", password)):
            self._find(field).evaluate("(field, value) => field.value = value", value)
        return self._follow("#wp-submit").text

    def menu(self) -> str:
        """Return its first entry, which the lab's languages translate."""
        self.open("/wp-admin/plugins.php")
        return self._find("#menu-dashboard .wp-menu-name").inner_text().strip()

    # Plugins and themes

    def upload(self, package: Package) -> Result:
        self.open(f"/wp-admin/{package.kind}-install.php" + ("?tab=upload" if package.kind == "plugin" else ""))
        if package.kind == "theme":
            self._find(".upload-view-toggle").click()
        field = self._find(f"#{package.kind}zip")
        field.set_input_files({"name": package.name, "mimeType": "application/zip", "buffer": package.zip})
        return self._follow(f"#install-{package.kind}-submit")

    def activate_uploaded(self) -> str:
        """Click "Activate" on the page that an upload has led to."""
        return self._follow("#wpbody-content .wrap a[href*='action=activate']").text

    def replace(self, package: Package) -> Result:
        """Upload it, and confirm that it replaces the installed one. The time is that of the second click."""
        self.upload(package)
        return self._follow(".update-from-upload-overwrite")

    def check_for_updates(self) -> str:
        """WordPress would keep the last answers for a minute and more; the lab's mu-plugin forgets them."""
        return self.open("/wp-admin/update-core.php?force-check=1")

    def update_all(self, kind: str = "plugin") -> Result:
        """On the page "Updates". ``kind`` is plugin, theme or language."""
        self.check_for_updates()
        if kind == "language":
            return self._follow("form[name=upgrade-translations] [type=submit]")
        self._find(f"#{kind}s-select-all").check()
        return self._follow(f"#upgrade-{kind}s")

    # Plugins

    def _row(self, slug: str) -> str:
        self.open("/wp-admin/plugins.php?plugin_status=all")
        return f"tr[data-plugin^='{slug}/']"

    def plugins(self) -> dict[str, tuple[str, bool]]:
        """Return the version of each by its folder, and whether it is active."""
        self._row("")
        self._find("#the-list")
        read = """rows => rows.map(row => [row.dataset.plugin.split('/')[0], row.classList.contains('active'),
            row.querySelector('.plugin-version-author-uri').innerText.match(/\\d\\S*/)[0]])"""
        rows = self.page.locator("tr[data-plugin]:not(.plugin-update-tr)").evaluate_all(read)
        return {slug: (version, active) for slug, active, version in rows}

    def install(self, slug: str) -> str:
        """From the search, by AJAX. Return the plugin's card."""
        self.open(f"/wp-admin/plugin-install.php?tab=search&type=term&s={slug}")
        card = f".plugin-card-{slug}"
        return self._ajax(f"{card} .install-now", f"{card}:has(.activate-now, .notice-error)")

    def activate(self, slug: str) -> str:
        return self._follow(f"{self._row(slug)} .activate a").text

    def deactivate(self, slug: str) -> str:
        return self._follow(f"{self._row(slug)} .deactivate a").text

    def update(self, slug: str) -> str:
        """In the list of plugins, by AJAX."""
        self.check_for_updates()
        row = self._row(slug)
        return self._ajax(f"{row} .update-link", f"{row} :is(.updated-message, .notice-error)")

    def delete(self, slug: str) -> str:
        row = self._row(slug)
        return self._ajax(f"{row} .delete a", f"#{slug}-deleted, {row} .notice-error")

    # Themes

    def _theme(self, slug: str) -> str:
        self.open(f"/wp-admin/themes.php?theme={slug}")
        self._find(f".theme[data-slug='{slug}']")
        return ".theme-overlay"

    def activate_theme(self, slug: str) -> str:
        return self._follow(f"{self._theme(slug)} a.activate").text

    def update_theme(self, slug: str) -> str:
        """By AJAX."""
        self.check_for_updates()
        details = self._theme(slug)
        return self._ajax(f"{details} #update-theme", f"{details} :is(.updated-message, .notice-error)")

    def delete_theme(self, slug: str) -> str:
        """A theme that is deleted just fades away."""
        details, gone = self._theme(slug), f"#wpbody-content:not(:has(.theme[data-slug='{slug}']))"
        return self._ajax(f"{details} .delete-theme", f"{gone}, {details} .notice-error")

    # WordPress itself

    def choose_language(self, locale: str) -> Result:
        """English is the empty one."""
        self.check_for_updates()
        self.open("/wp-admin/options-general.php")
        self._find(f"#WPLANG option[value='{locale}']")
        self.page.select_option("#WPLANG", value=locale)
        return self._follow("#submit")

    def update_wordpress(self) -> Result:
        """After a success WordPress goes on to the page that welcomes to the new version."""
        self.check_for_updates()
        target, began = self._find("form[action*=do-core-upgrade] [name=upgrade]"), time.monotonic()
        with self.page.expect_navigation(wait_until="commit"):
            target.click()
        self.page.wait_for_function(
            "document.readyState == 'complete' && !document.querySelector('#wpbody-content')?.innerHTML"
            ".includes('about.php?updated')"
        )
        return Result(time.monotonic() - began, self._text())


@contextmanager
def owners(sites: Mapping[str, str]) -> Iterator[list[Owner]]:
    """Yield one for each URL, logged in. Chromium finds its host at the given address, and no other hosts."""
    with chromium({str(urllib.parse.urlsplit(url).hostname): address for url, address in sites.items()}) as browser:
        made = [Owner(browser.new_page(ignore_https_errors=True), url) for url in sites]
        for one in made:
            one.log_in()
        yield made

# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""Prometheus' text format, beside its own library."""

from __future__ import annotations

import pytest
from ansible_collections.lvs.ha_web.plugins.module_utils._metrics import metric, series
from prometheus_client.parser import text_string_to_metric_families


@pytest.mark.parametrize("text", ["", "web 1", 'a"b', "C:\\new", "two\nlines", 'x",b="y} 2', "Grüße", "\\"])
def test_any_label_is_read_back_by_both(text):
    labels = {"path": text, "site": "shop"}
    written = metric("ha_web_size", "gauge", "A size.", [(labels, 1.5)])
    [family] = text_string_to_metric_families(written)
    assert [one[:3] for one in family.samples] == [("ha_web_size", labels, 1.5)]
    assert series(written.splitlines()[-1].rpartition(" ")[0]) == ("ha_web_size", labels)


@pytest.mark.parametrize("text", ["", "1a", 'a{b="c"', "a{b=c}", "<html>"])
def test_other_text_is_refused(text):
    with pytest.raises(ValueError, match="metric"):
        series(text)

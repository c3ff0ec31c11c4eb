# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The files of a small application on Debian's Symfony.
---
composer.json: "{}"
.env: APP_ENV=dev
config/motto.txt: shipped
config/bootstrap.php: |
  <?php
  set_include_path(__DIR__ . '/../vendor');
  foreach (['Bundle/FrameworkBundle', 'Component/Console', 'Component/Dotenv'] as $one) {
      require_once "Symfony/$one/autoload.php";
  }
  require __DIR__ . '/../src/Kernel.php';
  (new Symfony\Component\Dotenv\Dotenv())->bootEnv(__DIR__ . '/../.env');
  return new Kernel($_SERVER['APP_ENV'], (bool) $_SERVER['APP_DEBUG']);
config/bundles.php: |
  <?php return [Symfony\Bundle\FrameworkBundle\FrameworkBundle::class => ['all' => true]];
bin/console: |
  <?php
  $kernel = require __DIR__ . '/../config/bootstrap.php';
  (new Symfony\Bundle\FrameworkBundle\Console\Application($kernel))->run();
public/index.php: |
  <?php
  $kernel = require __DIR__ . '/../config/bootstrap.php';
  $kernel->handle(Symfony\Component\HttpFoundation\Request::createFromGlobals())->send();
src/Kernel.php: |
  <?php
  use Symfony\Component\DependencyInjection\Loader\Configurator\ContainerConfigurator;
  use Symfony\Component\HttpFoundation\{Request, Response};
  use Symfony\Component\Routing\Loader\Configurator\RoutingConfigurator;
  class Kernel extends Symfony\Component\HttpKernel\Kernel {
      use Symfony\Bundle\FrameworkBundle\Kernel\MicroKernelTrait;
      protected function configureContainer(ContainerConfigurator $container) {
          $container->extension('framework', ['secret' => '%env(APP_SECRET)%',
              'session' => ['handler_id' => null, 'storage_factory_id' => 'session.storage.factory.native']]);
      }
      protected function configureRoutes(RoutingConfigurator $routes) {
          foreach (['/', '/first', '/token', '/login', '/me', '/notes', '/files'] as $path) {
              $routes->add($path, $path)->controller('kernel::page');
          }
      }
      function page(Request $request) {
          $motto = __DIR__ . '/../config/motto.txt';
          $file = $request->files->get('file');
          return new Response(match ($request->getMethod() . $request->getPathInfo()) {
              'POST/login' => $request->get('password') === $_SERVER['PASSWORD']
                  ? $request->getSession()->set('greeting', 'hello') . '/me' : '',
              'GET/me' => $request->getSession()->get('greeting', 'stranger'),
              'POST/notes' => file_put_contents($motto, $request->get('text')) ? '/notes' : '',
              'GET/notes' => file_get_contents($motto),
              'POST/files' => '/uploads/' . $file->move('uploads', $file->getClientOriginalName())->getFilename(),
              default => 'a page',
          });
      }
  }

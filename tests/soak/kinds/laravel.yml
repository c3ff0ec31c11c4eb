# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
# The files of a small application on Debian's Laravel.
---
composer.json: "{}"
bootstrap/app.php: |
  <?php
  namespace Illuminate;
  set_include_path(__DIR__ . '/../vendor');
  require_once 'Illuminate/autoload.php';
  if (!class_exists(Routes::class, false)) {
      class Routes extends Foundation\Support\Providers\RouteServiceProvider {
          function map() { require base_path('routes/web.php'); }
      }
  }
  $app = new Foundation\Application(dirname(__DIR__));
  $app->singleton(Contracts\Http\Kernel::class, Foundation\Http\Kernel::class);
  $app->singleton(Contracts\Console\Kernel::class, Foundation\Console\Kernel::class);
  $app->singleton(Contracts\Debug\ExceptionHandler::class, Foundation\Exceptions\Handler::class);
  return $app;
artisan: |
  <?php
  $kernel = (require __DIR__ . '/bootstrap/app.php')->make(Illuminate\Contracts\Console\Kernel::class);
  use Symfony\Component\Console;
  exit($kernel->handle(new Console\Input\ArgvInput(), new Console\Output\ConsoleOutput()));
public/index.php: |
  <?php
  $kernel = (require __DIR__ . '/../bootstrap/app.php')->make(Illuminate\Contracts\Http\Kernel::class);
  $kernel->terminate($request = Illuminate\Http\Request::capture(), $kernel->handle($request)->send());
config/app.php: |
  <?php
  $parts = explode(' ', 'Auth Bus Cache Cookie Database Encryption Filesystem Hashing Queue Session Translation View');
  return ['name' => env('APP_NAME'), 'env' => env('APP_ENV'), 'debug' => env('APP_DEBUG'), 'key' => env('APP_KEY'),
      'url' => env('APP_URL'), 'cipher' => 'AES-256-CBC', 'locale' => 'en', 'providers' => [
          ...array_map(fn ($one) => "Illuminate\\$one\\" . str_replace('ing', '', $one) . 'ServiceProvider', $parts),
          Illuminate\Foundation\Providers\ConsoleSupportServiceProvider::class, Illuminate\Routes::class]];
config/auth.php: |
  <?php return ['defaults' => ['guard' => 'web'], 'guards' => ['web' => ['driver' => 'session', 'provider' => 'users']],
      'providers' => ['users' => ['driver' => 'database', 'table' => 'users']]];
config/cache.php: |
  <?php return ['default' => 'file',
      'stores' => ['file' => ['driver' => 'file', 'path' => storage_path('framework/cache/data')]]];
config/database.php: |
  <?php return ['default' => env('DB_CONNECTION'), 'migrations' => 'migrations', 'connections' => ['mysql' => [
      'driver' => 'mysql', 'host' => env('DB_HOST'), 'database' => env('DB_DATABASE'),
      'username' => env('DB_USERNAME'), 'password' => env('DB_PASSWORD')]]];
config/logging.php: |
  <?php return ['default' => env('LOG_CHANNEL'),
      'channels' => ['daily' => ['driver' => 'daily', 'path' => storage_path('logs/laravel.log')]]];
config/session.php: |
  <?php return ['driver' => env('SESSION_DRIVER', 'file'), 'files' => storage_path('framework/sessions'),
      'lifetime' => 120, 'expire_on_close' => false, 'lottery' => [2, 100], 'cookie' => 'laravel_session',
      'path' => '/', 'domain' => null, 'secure' => null];
config/view.php: |
  <?php return ['paths' => [resource_path('views')], 'compiled' => realpath(storage_path('framework/views'))];
database/migrations/2020_01_01_000000_tables.php: |
  <?php
  use Illuminate\Support\Facades\DB;
  return new class extends Illuminate\Database\Migrations\Migration {
      function up() {
          DB::statement('CREATE TABLE users (id SERIAL PRIMARY KEY, name TEXT, password TEXT)');
          DB::statement('CREATE TABLE notes (id SERIAL PRIMARY KEY, text TEXT)');
      }
  };
resources/views/home.blade.php: "first view of {!! config('app.name') !!}"
administrator.php: |
  <?php
  (require __DIR__ . '/bootstrap/app.php')->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();
  app('db')->table('users')->exists() || app('db')->table('users')->insert(
      ['name' => getenv('HA_WEB_ADMIN_NAME'), 'password' => bcrypt(getenv('HA_WEB_ADMIN_PASSWORD'))]);
routes/web.php: |
  <?php
  use Illuminate\Support\Facades\Route;
  Route::view('/', 'home');
  Route::view('/first', 'home');
  Route::view('/admin/users', 'home');
  Route::middleware([Illuminate\Cookie\Middleware\EncryptCookies::class,
      Illuminate\Session\Middleware\StartSession::class, Illuminate\Foundation\Http\Middleware\VerifyCsrfToken::class,
  ])->group(function () {
      Route::get('/token', function () { return csrf_token(); });
      Route::post('/login', function () { return auth()->attempt(request(['name', 'password'])) ? '/me' : ''; });
      Route::get('/me', function () { return auth()->check() ? 'hello' : 'stranger'; });
      Route::get('/notes', function () { return decrypt(app('db')->table('notes')->latest('id')->value('text')); });
      Route::post('/notes', function () {
          app('db')->table('notes')->insert(['text' => encrypt(request('text'))]);
          return '/notes';
      });
      Route::post('/files', function () {
          request('file')->move(storage_path('app/public'), $name = request('file')->getClientOriginalName());
          return "/storage/$name";
      });
  });

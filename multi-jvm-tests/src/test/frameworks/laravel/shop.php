<?php
// The shop with Laravel's sessions, cache, locks and throttle. This file replaces the folders of a generated application.

use Illuminate\Cache\RateLimiting\Limit;
use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Foundation\{Application, Bootstrap, Exceptions, Http\Kernel};
use Illuminate\Http\Request;
use Illuminate\Routing\Middleware\ThrottleRequests;
use Illuminate\Session\Middleware\StartSession;
use Illuminate\Support\Facades\{Cache, Facade, RateLimiter, Route};

require 'Illuminate/autoload.php';

$app = new Application(__DIR__);
$app->instance('request', $request = Request::capture());
$app->instance('config', new Illuminate\Config\Repository([
    'database' => ['redis' => ['client' => 'phpredis', 'default' => ['url' => getenv('REDIS_URL')]]],
    'cache' => ['default' => 'redis', 'prefix' => 'shop', 'stores' => ['redis' => ['driver' => 'redis']]],
    'logging' => ['default' => 'errorlog', 'channels' => ['errorlog' => ['driver' => 'errorlog']]],
    'session' => [
        'driver' => 'redis',
        // Laravel has one lifetime for all sessions, in minutes.
        'lifetime' => $request->query('seconds', 600) / 60,
        'cookie' => 'session',
        'path' => '/',
        'domain' => null,
        'expire_on_close' => true,
        'lottery' => [0, 1],
    ],
    'view' => ['paths' => [], 'compiled' => sys_get_temp_dir()],
]));
$app->singleton(ExceptionHandler::class, Exceptions\Handler::class);
Facade::setFacadeApplication($app);
$app->register(Illuminate\Cache\CacheServiceProvider::class);
$app->register(Illuminate\Cookie\CookieServiceProvider::class);
$app->register(Illuminate\Filesystem\FilesystemServiceProvider::class);
$app->register(Illuminate\Redis\RedisServiceProvider::class);
$app->register(Illuminate\Session\SessionServiceProvider::class);
$app->register(Illuminate\View\ViewServiceProvider::class);
$app->bootstrapWith([Bootstrap\BootProviders::class]);

Route::middleware(StartSession::class)->group(function () {
    Route::get('login', function (Request $request) {
        $request->session()->regenerate(true);
        session(['user' => $request->query('user')]);
        return 'ok';
    });
    Route::get('change', function (Request $request) {
        session(['item' => $request->query('item')]);
        return 'ok';
    });
    Route::get('show', fn () => session('user', '-') . ',' . session('item', '-'));
    Route::get('logout', fn (Request $request) => $request->session()->invalidate() ? 'ok' : 'failed');
});

Route::get('cache/fetch', fn (Request $request) => Cache::lock('fetching', 60)->get(
    fn () => Cache::remember($request->query('key'), 600, fn () => $request->query('value'))
));
Route::get('cache/delete', fn (Request $request) => Cache::forget($request->query('key')) ? 'ok' : 'failed');
Route::get('cache/clear', fn () => Cache::flush() ? 'ok' : 'failed');

RateLimiter::for('clients', fn (Request $request) => Limit::perHour(3)->by($request->query('client')));
Route::get('limited', fn () => 'ok')->middleware(ThrottleRequests::class . ':clients');

// Without it, Laravel renders errors with views that this application lacks.
$request->headers->set('Accept', 'application/json');
$app->make(Kernel::class)->handle($request)->send();

<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors

declare(strict_types=1);

namespace HaWeb;

/**
 * PHP's sessions in the cluster's database. A request holds its session's lock for as long as its connection lasts.
 *
 * Locks do not move with the writer. So a row is replaced only if it is still the one that was read.
 * Rows are named and encrypted by the pool's key and the session's ID: no pool reads or forges those of another.
 */
final class DatabaseSessions implements \SessionHandlerInterface, \SessionUpdateTimestampHandlerInterface
{
    private const TABLE = 'CREATE TABLE IF NOT EXISTS sessions (name BINARY(64) PRIMARY KEY,'
        . ' version BINARY(24) NOT NULL, expires BIGINT NOT NULL, data LONGBLOB NOT NULL, KEY (expires))';
    private const NO_TABLE = 1146;
    // The writer is gone, not ready, or has lost against another member.
    private const PASSING = [1040, 1047, 1053, 1180, 1205, 1213, 1317, 1927, 2002, 2006, 2013];
    private const FAILOVER_S = 20;
    // An unchanged session is renewed no more often.
    private const RENEWAL_S = 60;
    private const CIPHER = 'aes-256-gcm';
    // Until the time of this file, sessions stay in files: all servers switch at one moment.
    private const SINCE = __DIR__ . '/since';

    private array $settings;
    private ?\PDO $connection = null;
    private string $folder = '';
    // The session of this request, and its row as it was read.
    private ?string $id = null;
    private ?array $row = null;
    private ?\RuntimeException $failure = null;

    public function __construct(array $settings)
    {
        $this->settings = $settings;
    }

    public function register(): void
    {
        if (self::since() <= time()) {
            session_set_save_handler($this, false);
        }
    }

    /** Waits for the switch, and gives each session of a folder its row. */
    public function takeOver(string $folder): void
    {
        sleep(max(0, self::since() - time()));
        foreach (glob("$folder/sess_*") as $file) {
            $id = substr(basename($file), strlen('sess_'));
            $this->open($folder, '');
            if ($this->load($id) === null && ($data = $this->content($id, null))) {
                $this->write($id, $data) || exit(1);
            }
            $this->close();
        }
    }

    public function open($path, $name): bool
    {
        $this->folder = $path;
        if (!$this->settings) {
            $cause = "this user cannot read the pool's JSON file in " . __DIR__;
            trigger_error("Sessions in the database: $cause. Run lvs.ha_web.site", E_USER_WARNING);
        }
        return (bool) $this->settings;
    }

    public function close(): bool
    {
        $this->connection = $this->id = $this->row = $this->failure = null;
        return true;
    }

    public function validateId($id): bool
    {
        try {
            // session_create_id() asks for another while this request has its own.
            $own = $this->id === null || $this->id === $id;
            return $this->content($id, $own ? $this->load($id) : $this->retry(fn () => $this->select($id))) !== null;
        } catch (\RuntimeException $error) {
            // Or PHP would replace the visitor's cookie. read() fails.
            $this->failure = $error;
            return true;
        }
    }

    #[\ReturnTypeWillChange]
    public function read($id)
    {
        return $this->reporting(fn () => $this->content($id, $this->load($id)) ?? '');
    }

    public function write($id, $data): bool
    {
        $nonce = random_bytes(12);
        $sealed = openssl_encrypt($data, self::CIPHER, $this->derive('key', $id), OPENSSL_RAW_DATA, $nonce, $tag);
        $new = ['version' => bin2hex($nonce), 'expires' => $this->expiry(), 'data' => $tag . $sealed];
        return $this->reporting(fn () => $this->retry(fn () => $this->replace($id, $new)));
    }

    public function updateTimestamp($id, $data): bool
    {
        return ($this->row['expires'] ?? 0) > $this->expiry() - self::RENEWAL_S || $this->write($id, $data);
    }

    public function destroy($id): bool
    {
        // An empty row stays, so that no server takes the session over again from where it was before.
        $empty = "REPLACE sessions SET version = '', data = '', expires = ?, name = ?";
        $end = fn () => (bool) $this->run($empty, $this->expiry(), $this->name($id));
        return $this->reporting(fn () => $this->retry($end));
    }

    #[\ReturnTypeWillChange]
    public function gc($lifetime)
    {
        // An hour later, when no request has them open any more.
        $delete = fn () => $this->run('DELETE FROM sessions WHERE expires < ? LIMIT 5000', time() - 3600)->rowCount();
        return $this->reporting(fn () => $this->retry($delete));
    }

    private function load(string $id): ?array
    {
        if ($this->failure) {
            throw $this->failure;
        }
        if ($this->id !== $id) {
            $this->connection = null;
            $this->id = $id;
            $this->row = $this->retry(fn () => $this->select($id));
        }
        return $this->row;
    }

    private function select(string $id, ?string $key = null): ?array
    {
        // A new writer may not yet have applied what the former has confirmed.
        $current = 'SET STATEMENT wsrep_sync_wait = 1 FOR';
        $select = "$current SELECT version, expires, data FROM sessions WHERE name = ?";
        return $this->run($select, $this->name($id, $key))->fetch(\PDO::FETCH_ASSOC) ?: null;
    }

    private function replace(string $id, array $new): bool
    {
        $set = 'sessions SET version = ?, expires = ?, data = ?';
        $values = [...array_values($new), $this->name($id)];
        $done = $this->row
            ? $this->run("UPDATE $set WHERE name = ? AND version = ?", ...[...$values, $this->row['version']])
            : $this->run("INSERT IGNORE $set, name = ?", ...$values);
        // An attempt without an answer may have succeeded.
        if (!$done->rowCount() && ($this->select($id)['version'] ?? '') !== $new['version']) {
            throw new \RuntimeException('another request changed the session while its lock was lost');
        }
        $this->row = $new;
        return true;
    }

    private function content(string $id, ?array $row): ?string
    {
        [$row, $key] = $row === null ? $this->formerRow($id) : [$row, null];
        if ($row === null) {
            $file = $this->formerFile($id);
            $data = $file !== null && filemtime($file) > time() - $this->lifetime() ? $this->readLocked($file) : false;
        } else {
            [$tag, $sealed] = [substr($row['data'], 0, 16), substr($row['data'], 16)];
            $data = $row['expires'] < time() || strlen($tag) < 16 ? false : openssl_decrypt(
                $sealed, self::CIPHER, $this->derive('key', $id, $key), OPENSSL_RAW_DATA, hex2bin($row['version']), $tag
            );
        }
        return $data === false ? null : $data;
    }

    /** The session as it was before the application got this pool, with its key. Later rows are a stranger's. */
    private function formerRow(string $id): array
    {
        $file = __DIR__ . '/former-' . hash('sha256', $this->settings['key']);
        $last = is_file($file) ? filemtime($file) + $this->lifetime() + self::RENEWAL_S : 0;
        if ($last < time()) {
            return [null, null];
        }
        $key = file_get_contents($file);
        $row = $this->retry(fn () => $this->select($id, $key));
        // One that has ended since does not come back from a file.
        return [$row && $row['expires'] > $last ? ['expires' => 0] + $row : $row, $key];
    }

    /** Where the session was before the store changed. As PHP, it takes no file of another user. */
    private function formerFile(string $id): ?string
    {
        $file = "$this->folder/sess_$id";
        return preg_match('/^[\w,-]+\z/', $id) && @is_file($file) && fileowner($file) === posix_geteuid() ? $file : null;
    }

    private function readLocked(string $path)
    {
        $file = fopen($path, 'r');
        return $file && flock($file, LOCK_SH) ? stream_get_contents($file) : false;
    }

    private function run(string $sql, ...$values): \PDOStatement
    {
        if ($this->connection === null) {
            $this->connect();
        }
        $statement = $this->connection->prepare($sql);
        $statement->execute($values);
        return $statement;
    }

    private function connect(): void
    {
        ['vip' => $vip, 'database' => $name, 'password' => $password, 'lock_wait' => $wait] = $this->settings;
        $options = [\PDO::ATTR_ERRMODE => \PDO::ERRMODE_EXCEPTION, \PDO::ATTR_TIMEOUT => 3];
        $connection = @new \PDO("mysql:host=$vip;dbname=$name;charset=binary", $name, $password, $options);
        if (!@$connection->query("SELECT GET_LOCK('{$this->name((string) $this->id)}', $wait)")->fetchColumn()) {
            throw new \RuntimeException("another request has held the session for more than $wait s");
        }
        $this->connection = $connection;
    }

    private function retry(callable $work)
    {
        for ($until = null; ; usleep(200000)) {
            try {
                return @$work();
            } catch (\PDOException $error) {
                $code = $error->errorInfo[1] ?? $error->getCode();
                $until ??= time() + self::FAILOVER_S;
                if ($code === self::NO_TABLE) {
                    $this->run(self::TABLE);
                } elseif (in_array($code, self::PASSING, true) && time() < $until) {
                    $this->connection = null;
                } else {
                    throw $error;
                }
            }
        }
    }

    /** As PHP's own handlers: a warning, and false. */
    private function reporting(callable $work)
    {
        try {
            return $work();
        } catch (\RuntimeException $error) {
            trigger_error("Sessions in the database: {$error->getMessage()}", E_USER_WARNING);
            return false;
        }
    }

    private function lifetime(): int
    {
        return max($this->settings['lifetime'], (int) ini_get('session.gc_maxlifetime'));
    }

    private function expiry(): int
    {
        return time() + $this->lifetime() + self::RENEWAL_S;
    }

    private function name(string $id, ?string $key = null): string
    {
        return bin2hex($this->derive('name', $id, $key));
    }

    private function derive(string $what, string $id, ?string $key = null): string
    {
        return hash_hmac('sha256', "$what $id", $key ?? $this->settings['key'], true);
    }

    private static function since(): int
    {
        return is_file(self::SINCE) ? filemtime(self::SINCE) : 0;
    }
}

// What the image promises beyond the public set-ups.
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { PulsarClient } from "@pulsewire/client";
import { parse } from "yaml";
import { ADDRESS, admin, exec, Running, roundTrip, sh } from "./container.ts";
import type { Replay } from "./set-ups.ts";

const serviceUrl = `pulsar://${ADDRESS}:6650`;

/** Runs a script that must fail, and returns its one line of errors. */
async function reason(script: string, environment = {}): Promise<string> {
  const running = new Running(sh(script), environment);
  assert.equal(await running.exit, 1, `${script}: ${running.stderr}`);
  assert.match(running.stderr, /^.+\n$/);
  return running.stderr;
}

/** Mounts a small disk at /pulsar/disk, runs a script, and fills the rest of the disk. */
async function fullDisk(script = "true"): Promise<void> {
  await exec(sh(`mkdir disk && mount -t tmpfs -o size=256k tmpfs disk && ${script} && ! cat /dev/zero >disk/fill`));
}

const text = (path: string): string => readFileSync(`/pulsar/${path}`, "latin1");

export const OWN_CHECKS: Record<string, Replay> = {
  async "the compose file keeps messages over a restart, until --wipe-data"() {
    const { command, environment } = parse(readFileSync("/tmp/test/compose.yaml", "utf8")).services.pulsar;
    const first = new Running(sh(`exec ${command}`), environment);
    await first.healthy();
    await roundTrip({ serviceUrl }, { inTransaction: true });
    await first.stop();
    await assert.rejects(exec(["bin/health"]));

    const second = new Running(sh(`exec ${command}`), environment);
    await second.healthy();
    {
      await using client = new PulsarClient({ serviceUrl });
      const consumer = await client.subscribe({ topic: "orders", subscription: "billing" });
      assert.equal((await consumer.receive(60_000)).text(), "42 apples");
    }
    await assert.rejects(exec(["bin/pulsar", "standalone", "--wipe-data"]), /in use/);
    await second.stop();

    writeFileSync("/pulsar/data/notes.txt", "kept");
    await new Running(["bin/pulsar", "standalone", "--wipe-data"]).healthy();
    assert.equal(await admin("topics list public/default"), "");
    assert.equal(readFileSync("/pulsar/data/notes.txt", "utf8"), "kept");
  },

  async "outside a container, the server stays private, from any folder"() {
    mkdirSync("/tmp/my tree");
    await exec(
      sh('cp -R bin conf "/tmp/my tree" && ln -s /pulsar/lib "/tmp/my tree" && ln -s /tmp/my*/bin/pulsar /tmp'),
    );
    const pulsar = new Running(["/tmp/pulsar", "standalone"], { PULSEWIRE_CONTAINER: "" });
    await pulsar.answers("http://127.0.0.1:8080/admin/v2/clusters");
    await assert.rejects(fetch(`http://${ADDRESS}:8080/admin/v2/clusters`));
    const status = "curl -s -o /dev/null -w %{http_code} -H Host:pulsar.mynet http://127.0.0.1:8080/admin/v2/clusters";
    assert.equal(await exec(status.split(" ")), "403");
  },

  async "a start that fails says why in one line"() {
    assert.match(await reason("bin/pulsar standalone --no-function-worker"), /--no-functions-worker/);
    assert.match(await reason("bin/pulsar standalone --no-broker"), /--no-broker/);
    assert.match(await reason("bin/pulsar broker"), /standalone/);
    assert.match(await reason("bin/apply-config-from-env.py conf/missing.conf"), /conf\/missing\.conf/);
    assert.match(await reason("bin/apply-config-from-env.py conf"), /\/pulsar\/conf: .*Name a file/);
    assert.match(await reason("bin/pulsar-daemon start standalone -nfw -c missing.conf"), /\/pulsar\/missing\.conf/);
    assert.match(await reason("cd /tmp; pulsar tokens create -s app -sk my.key"), /\/pulsar\/my\.key/);
    const copy = "cp conf/standalone.conf own.conf; bin/apply-config-from-env.py own.conf";
    const protection = { tlsEnabledWithKeyStore: "true" };
    assert.match(await reason(`${copy}; bin/pulsar standalone -c own.conf`, protection), /tlsEnabledWithKeyStore/);
    const readOnly = "mount -t tmpfs -o ro tmpfs data; bin/pulsar standalone -nfw";
    assert.match(await reason(readOnly), /data.*(writ|read-only)/i);
  },

  async "a full disk destroys no configuration file and no key"() {
    const pair = "pulsar tokens create-key-pair --output-private-key private.key --output-public-key disk/public.key";
    const mounted = "touch mounted.conf && mount --bind disk/b.conf mounted.conf";
    await fullDisk(`echo a=1 | tee disk/a.conf >disk/b.conf && ${mounted} && ${pair}`);
    const files = () => [
      readdirSync("/pulsar/disk"),
      ["disk/a.conf", "disk/b.conf", "private.key", "disk/public.key"].map(text),
    ];
    const before = files();
    const long = { a: "2".repeat(70_000) };
    for (const file of ["disk/a.conf", "mounted.conf"]) {
      assert.match(await reason(`apply-config-from-env.py ${file}`, long), /ENOSPC.*unchanged/);
    }
    assert.match(await reason(pair), /\/pulsar\/disk\/public\.key: ENOSPC/);
    assert.match(await reason("pulsar tokens create-secret-key -o disk/new.key"), /ENOSPC/);
    assert.deepEqual(files(), before);

    rmSync("/pulsar/disk/fill");
    const applying = new Running(["apply-config-from-env.py", "mounted.conf"], { ...long, superUserRoles: "admin" });
    assert.equal(await applying.exit, 0);
    assert.equal(text("disk/b.conf"), `a=${long.a}\n`);
    assert.match(applying.stderr, /Not applying superUserRoles.*PULSAR_PREFIX_superUserRoles/);
  },

  async "a command fails if its output does not fit on the disk, but not if a pipe closes"() {
    await fullDisk("pulsar tokens create-secret-key -o my.key && echo >disk/begun");
    const create = "pulsar tokens create -sk my.key -s";
    const partly = `${create} ${"a".repeat(70_000)} >>disk/begun`;
    for (const script of [`${create} app >disk/token`, partly, "pulsar-admin --help >disk/help"]) {
      assert.match(await reason(script), /^Cannot write to standard output: ENOSPC/);
    }
    const closed = "mkfifo pipe; exec 3<>pipe 4>pipe 3<&-; pulsar tokens create-secret-key 2>&1 >&4";
    assert.equal(await exec(sh(closed)), "");
  },

  async "--wipe-data empties a volume, and a volume inside it"() {
    const daemon = "pulsar-daemon restart standalone";
    await exec(sh(`mkdir data/pulsewire && mount -t tmpfs tmpfs data/pulsewire && ${daemon}`));
    for (const step of [
      "true",
      "pulsar-daemon stop standalone && cp -a data/pulsewire/bookies . && mount --bind bookies data/pulsewire/bookies",
    ]) {
      await admin("topics create orders");
      await exec(sh(`${step} && ${daemon} --wipe-data`));
      assert.equal(await admin("topics list public/default"), "");
    }
  },

  async "the health check follows the running server, and says why it fails"() {
    writeFileSync("/pulsar/own.conf", `webServicePort=8081\nbindAddress=${ADDRESS}\n`);
    for (const flags of ["-c own.conf", "--http-port 0 -a elsewhere.invalid"]) {
      const pulsar = new Running(["pulsar", "standalone", ...flags.split(" ")]);
      await pulsar.logs("messaging service is ready");
      await exec(["bin/health"]);
      assert.equal(pulsar.stdout.includes("Listening on all addresses"), !flags.includes("own.conf"));
      await pulsar.stop();
    }
    assert.match(await reason("bin/health"), /^Not healthy: http:\/\/127\.0\.0\.1:8080\/.*ECONNREFUSED/);

    const readOnly = { PULSAR_STANDALONE_CONF: "own.conf", PULSAR_PID_DIR: "disk" };
    await exec(sh("mkdir disk && mount -t tmpfs -o ro tmpfs disk"));
    await new Running(["pulsar", "standalone"], readOnly).logs("messaging service is ready");
    await exec(["bin/health"], readOnly);
  },

  async "pulsar-daemon starts one server at a time, and never waits without a limit"() {
    const start = "pulsar-daemon start standalone";
    await fullDisk();
    assert.match(await reason(start, { PULSAR_LOG_DIR: "disk" }), /^Cannot write \/pulsar\/disk\/.*\.log/);
    assert.match(await reason(start, { PULSAR_PID_DIR: "disk" }), /^Cannot write .*\/pulsar\/disk/);
    // The server waits for a writer of its configuration file.
    assert.match(await reason(`mkfifo pipe; ${start} -c pipe`, { PULSAR_START_TIMEOUT: "0" }), /not ready after/);
    await exec(sh("PULSAR_STOP_TIMEOUT=0 pulsar-daemon stop standalone -force"));

    const exits = await Promise.all([1, 2, 3].map(() => new Running(sh(start)).exit));
    assert.deepEqual(exits.sort(), [0, 1, 1]);
    await exec(["bin/health"]);
    // A start that is killed leaves its lock behind.
    await exec(sh("ln -s 99999 bin/pulsar-standalone.lock && pulsar-daemon restart standalone"));
    await exec(sh("pulsar-daemon stop standalone"));
    assert.match(await reason("bin/health"), /ECONNREFUSED/);
    assert(!existsSync("/pulsar/bin/pulsar-standalone.pid"));
  },

  async "bin/pulsar version names the compatible version"() {
    assert.match(await exec(["bin/pulsar", "version"]), /^Current version of pulsar is: \d+\.\d+\.\d+\n.*Pulsewire \d/);
  },
};

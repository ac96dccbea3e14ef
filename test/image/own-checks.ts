// What the image promises beyond the public set-ups.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { PulsarClient } from "@pulsewire/client";
import { parse } from "yaml";
import { ADDRESS, admin, exec, Running, roundTrip, sh } from "./container.ts";
import type { Replay } from "./set-ups.ts";

const serviceUrl = `pulsar://${ADDRESS}:6650`;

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
    const reason = async (script: string, environment = {}) => {
      const running = new Running(sh(script), environment);
      assert.equal(await running.exit, 1, script);
      assert.match(running.stderr, /^.+\n$/);
      return running.stderr;
    };
    assert.match(await reason("bin/pulsar standalone --no-function-worker"), /--no-functions-worker/);
    assert.match(await reason("bin/pulsar standalone --no-broker"), /--no-broker/);
    assert.match(await reason("bin/pulsar broker"), /standalone/);
    assert.match(await reason("bin/apply-config-from-env.py conf/missing.conf"), /conf\/missing\.conf/);
    assert.match(await reason("bin/pulsar-daemon start standalone -nfw -c missing.conf"), /missing\.conf/);
    const copy = "cp conf/standalone.conf own.conf; bin/apply-config-from-env.py own.conf";
    const protection = { tlsEnabledWithKeyStore: "true" };
    assert.match(await reason(`${copy}; bin/pulsar standalone -c own.conf`, protection), /tlsEnabledWithKeyStore/);
    const readOnly = "mount -t tmpfs -o ro tmpfs data; bin/pulsar standalone -nfw";
    assert.match(await reason(readOnly), /data.*(writ|read-only)/i);
  },

  async "bin/pulsar version names the compatible version"() {
    assert.match(await exec(["bin/pulsar", "version"]), /^Current version of pulsar is: \d+\.\d+\.\d+\n.*Pulsewire \d/);
  },
};

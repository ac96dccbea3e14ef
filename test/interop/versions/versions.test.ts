// Runs the cases of our client on each version of Pulsar, with its default settings. With TEST_PROXY=1, the client
// connects through Pulsar's proxy.
import { describe } from "vitest";
import { VERSIONS } from "../../support/real-broker.ts";
import { forSuite, isSet } from "../../support/suite-options.ts";
import { testClient } from "../client/cases.ts";
import { startVersion } from "./start-version.ts";

const isProxied = isSet("TEST_PROXY");

describe.each(VERSIONS)("%s", (version) => testClient(forSuite(() => startVersion({ version, isProxied }))));

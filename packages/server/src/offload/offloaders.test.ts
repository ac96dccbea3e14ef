import { createSeededRandom } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { Offloaders } from "./offloaders.ts";

const own = { accessKeyId: "own", secretAccessKey: "secret" };
const current = { driver: "S3", bucket: "two", endpoint: "http://storage", credentials: own };
const ofBroker = { accessKeyId: "broker", secretAccessKey: "other secret" };
const options = {
  random: createSeededRandom(1),
  open: () => Promise.reject(new Error("not used")),
  concurrentMax: 1,
};
const offloaders = new Offloaders(options);

it("a ledger in another bucket at the same address is read with the credentials of the topic", () => {
  for (const driver of ["S3", "aws-s3"]) {
    const location = { driver, bucket: "one", endpoint: "http://storage" };
    expect(offloaders.targetOf(location, current).credentials).toEqual(own);
  }
});

it("the credentials of a topic are never sent to another address", () => {
  const location = { driver: "S3", bucket: "one", endpoint: "http://elsewhere" };
  expect(offloaders.targetOf(location, current)).toEqual(location);
});

it("a ledger in another cloud is not read with the credentials of the topic", () => {
  const google = { driver: "google-cloud-storage", bucket: "one", credentials: { keyFile: "/key.json" } };
  const withDefault = new Offloaders({ ...options, credentialsFor: () => ofBroker });
  expect(withDefault.targetOf({ driver: "aws-s3", bucket: "one" }, google).credentials).toEqual(ofBroker);
});

it("the credentials of the broker's settings are not stored in the metadata", () => {
  const location = { driver: "S3", bucket: "one" };
  const withDefault = new Offloaders({ ...options, credentialsFor: () => ofBroker });
  expect(withDefault.targetToStore(location, { ...location, credentials: ofBroker })).toEqual(location);
  expect(withDefault.targetToStore(location, { ...location, credentials: own }).credentials).toEqual(own);
  expect(withDefault.targetOf(location).credentials).toEqual(ofBroker);
});

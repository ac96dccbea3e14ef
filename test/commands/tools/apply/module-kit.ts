// What the modules of these tests import. A bundle of it loads much faster than the sources.
export { defineQueue, defineSubscription, defineTopic, int32Schema, jsonSchema, stringSchema } from "@pulsewire/client";
export { z } from "zod";

// Loaded on demand, because most clusters are not seeded.
export { exportTopic, seedMessage } from "./export-topics.ts";
export { Seeder } from "./seeder.ts";

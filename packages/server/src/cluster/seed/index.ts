// Loaded on demand, because most clusters are not seeded.
export { exportTopic, seedMessage } from "./export-topics.ts";
export { loadHeapMeter } from "./seed-heap.ts";
export { Seeder } from "./seeder.ts";
export { markQueues, topicsSeed } from "./topics-seed.ts";

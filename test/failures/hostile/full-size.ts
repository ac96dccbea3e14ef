import { isSet } from "../../support/suite-options.ts";

/** Whether the suite runs at full size: `TEST_FULL_SIZE=1 npm run test:long -- failures/hostile`. */
export const isFull: boolean = isSet("TEST_FULL_SIZE");

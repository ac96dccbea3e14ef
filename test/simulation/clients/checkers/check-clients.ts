import type { AllowanceCounter } from "../../allowance-counter.ts";
import { optionsLine } from "../../plan-lines.ts";
import type { ClientHistory } from "../client-history.ts";
import {
  callsAreQuick,
  everyCallEnds,
  failuresHaveACause,
  limitsStartAtTheCall,
  outagesCauseNoStorm,
  receiptsAreTrue,
  socketsAreBounded,
  wrongStartsAreRejected,
} from "./call-checkers.ts";
import type { Checker } from "./evidence.ts";
import {
  availableIsTrue,
  consumersSurvive,
  gapsAreReported,
  nothingIsRepeated,
  nothingIsSkipped,
  readersCatchUp,
  refreshIsComplete,
  reportsHaveACause,
  subscriptionsMissNothing,
  tablesEqualTheirTopic,
  tablesKeepTheirKeys,
  valuesAreIntact,
} from "./receiving-checkers.ts";
import { eachRowIsStoredOnce, everyBurstEnds, notStoredIsTrue, slowBrokerIsNoFailure } from "./sending-checkers.ts";
import { timelineOf } from "./timeline.ts";

const AT_ANY_TIME: Readonly<Record<string, Checker>> = {
  nothingIsSkipped,
  gapsAreReported,
  nothingIsRepeated,
  reportsHaveACause,
  availableIsTrue,
  wrongStartsAreRejected,
  valuesAreIntact,
  refreshIsComplete,
  tablesKeepTheirKeys,
  consumersSurvive,
  receiptsAreTrue,
  notStoredIsTrue,
  eachRowIsStoredOnce,
  slowBrokerIsNoFailure,
  callsAreQuick,
  failuresHaveACause,
  limitsStartAtTheCall,
  socketsAreBounded,
  outagesCauseNoStorm,
};

const AT_THE_END: Readonly<Record<string, Checker>> = {
  everyCallEnds,
  everyBurstEnds,
  readersCatchUp,
  subscriptionsMissNothing,
  tablesEqualTheirTopic,
};

/** Returns whether all applications have caught up. */
export function isComplete(history: ClientHistory): boolean {
  return Object.values(AT_THE_END).every((checker) =>
    history.applications.every((one) => [...checker(history, one, () => true)].length === 0),
  );
}

/** Returns the first violation of each checker by each application, followed by the plan if the run has failed. */
export function checkClients(history: ClientHistory, isSettled: boolean, counter: AllowanceCounter): string[] {
  const checkers = Object.entries(isSettled ? { ...AT_ANY_TIME, ...AT_THE_END } : AT_ANY_TIME);
  const failures = history.applications.flatMap((application) =>
    checkers.flatMap(([name, checker]) => {
      const [first] = counter.judge((allows) => checker(history, application, allows));
      if (first === undefined) return [];
      const { plan } = application;
      return [
        [`${name}: ${plan.name} ${first.text}`, optionsLine(plan), ...timelineOf(history, application, first)].join(
          "\n    ",
        ),
      ];
    }),
  );
  return failures.length > 0 || !isSettled
    ? [...failures, `plan ${optionsLine({ ...history.plan, applications: undefined })}`]
    : [];
}

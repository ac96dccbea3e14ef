/** A suite that `npm test` leaves out. */
export interface LargeSuite {
  /** Its script in package.json. */
  readonly script: string;
  readonly checks: string;
  /** The rough duration without options on two cores, once everything is downloaded and packed. */
  readonly minutes?: number;
  /** What it needs besides Node. */
  readonly needs?: string;
  /** Set if `.ci/run` runs a sample of it. */
  readonly isInGate?: true;
  /** Arguments that select a small part. */
  readonly one: string;
}

export const LARGE_SUITES: readonly LargeSuite[] = [
  {
    script: "test:long",
    checks: "Slower scenarios, saved seeds, hostile input, the examples of the manual, and the data of each release.",
    minutes: 10,
    needs: "Linux, openssl",
    isInGate: true,
    one: 'hostile/frames -t "wrong checksum without"',
  },
  {
    script: "sim",
    checks: "Random faults break no guarantee. See test/simulation/README.md.",
    minutes: 2,
    isInGate: true,
    one: "--of workers --seed 1 --seeds 1",
  },
  {
    script: "test:faults",
    checks: "The client keeps its guarantees if the connection fails at any command.",
    minutes: 1,
    one: '-t "client SEND: cut"',
  },
  {
    script: "test:leaks",
    checks: "The client releases its memory and handles, and a server does not grow with its history.",
    minutes: 2,
    needs: "Linux",
    one: "-t listener",
  },
  {
    script: "test:crash",
    checks: "kill -9 loses no acknowledged message.",
    minutes: 1,
    needs: "Python",
    one: "--rounds 1",
  },
  {
    script: "test:accidents",
    checks: "After damage to a data directory, each confirmed message is delivered or reported as lost.",
    minutes: 2,
    isInGate: true,
    one: "--seeds 1",
  },
  {
    script: "test:admin",
    checks: "The admin REST API gives Pulsar's recorded answers.",
    minutes: 1,
    isInGate: true,
    one: "-t fresh-cluster",
  },
  {
    script: "test:explore",
    checks: "explore fails for faulty applications, and passes for correct ones.",
    minutes: 20,
    one: '--only "saga RxJS"',
  },
  {
    script: "test:interop",
    checks:
      "Official clients work with our server, our client with Pulsar, and tiered storage with stand-ins for three clouds.",
    minutes: 7,
    needs: "Java 17, Maven, Python, Go, PostgreSQL, micromamba",
    isInGate: true,
    one: "python -t connect_lookup",
  },
  {
    script: "test:contract",
    checks: "The promises of the client hold on real brokers and on our profiles of them.",
    minutes: 2,
    needs: "Java 17, Maven",
    one: '-t "real 4.0.8 with .* second worker"',
  },
  {
    script: "test:versions",
    checks: "Our client works with six versions of Pulsar and their default settings.",
    minutes: 10,
    needs: "Java 17 and 21, Maven",
    one: '-t "4.0.8 terminated topic"',
  },
  {
    script: "test:profiles",
    checks: "pulsarVersion behaves as each of these versions.",
    minutes: 20,
    needs: "Java 17 and 21, Maven",
    one: '-t "2.10.2 the profile"',
  },
  {
    script: "test:beside-java",
    checks:
      "On ordinary days with real Pulsar, our client is no worse than Java's, for the application and for the broker.",
    minutes: 6,
    needs: "Java 17, Maven, PostgreSQL",
    one: '-t "refused lookups"',
  },
  {
    script: "test:cluster",
    checks: "Services survive killed brokers, deployments and outages in a real cluster.",
    minutes: 30,
    needs: "Java 17, Maven, PostgreSQL",
    one: "-t modular",
  },
  {
    script: "test:broker-suite",
    checks: "Pulsar's own broker tests pass on our server. See test/interop/broker-suite/README.md.",
    minutes: 22,
    needs: "Linux, Java 17, Maven",
    one: "ConsumerAckTest",
  },
  {
    script: "test:differential",
    checks: "Our server and a real broker answer the same random steps alike.",
    minutes: 2,
    needs: "Java 17, Maven",
    one: "--seed 1 --steps 100",
  },
  {
    script: "test:frameworks",
    checks: "Flink, the runtime of Pulsar Functions and the Java client 2.8 work with our server.",
    needs: "Java 17, Maven",
    one: "-t flink",
  },
  {
    script: "test:addon",
    checks: "The replacement for pulsar-client gives the results of the official addon.",
    minutes: 1,
    needs: "g++, micromamba",
    one: '-t "dead letters"',
  },
  {
    script: "test:browser",
    checks: "The client and the console work in a browser.",
    minutes: 3,
    needs: "Chromium",
    isInGate: true,
    one: 'console -t "returns a dead letter"',
  },
  {
    script: "test:production",
    checks:
      "The commands, the console and a live page work behind TLS, nginx and Pulsar's proxy. The examples outlast outages, renewals and a failover, with the least permissions.",
    minutes: 15,
    needs: "Java 17, Maven, nginx, Chromium, PostgreSQL, PgBouncer",
    one: '-t "return a dead letter"',
  },
  {
    script: "test:packaging",
    checks: "The packages work with package managers, bundlers, runtimes and test runners.",
    minutes: 6,
    needs: "Chromium",
    isInGate: true,
    one: "-t Deno",
  },
  {
    script: "test:examples",
    checks: "The projects in examples/ pass with the packages as they ship.",
    minutes: 3,
    needs: "Python",
    one: "-t examples/nestjs",
  },
  {
    script: "test:releases",
    checks: "The guides, examples and public tests of each release pass with today's packages.",
    minutes: 1,
    needs: "the git history",
    isInGate: true,
    one: "-t 380a327",
  },
  {
    script: "test:ordinary",
    checks:
      "On an ordinary day, a program is no worse off than with a released client. See test/releases/ordinary/README.md.",
    minutes: 1,
    needs: "the git history",
    isInGate: true,
    one: "--seeds 1 --release 0.3.0",
  },
  {
    script: "test:image",
    checks: "Public set-ups of Pulsar's image work with the files of ours.",
    minutes: 1,
    needs: "Linux",
    one: "-t pulsar-rs",
  },
  {
    script: "test:documentation",
    checks: "The site builds without broken links, and its search and diagrams work.",
    minutes: 3,
    needs: "Chromium",
    one: "-t diagrams",
  },
  {
    script: "sim:mutations",
    checks: "The simulations notice known defects.",
    one: "--only NAME",
  },
  {
    script: "test:mutants",
    checks: "npm test notices small changes to the core. See test/support/mutants/README.md.",
    minutes: 10,
    needs: "Linux",
    one: "--only held-hashes --tests key-shared",
  },
  {
    script: "test:differential:mutations",
    checks: "The differential test notices known defects.",
    needs: "Java 17, Maven",
    one: "--only NAME",
  },
];

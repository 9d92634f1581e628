/** Golden scenarios for users' programs, which must give the same run in every host of the sandbox. */
import { PROGRAM_EXAMPLES, PYTHON_EXAMPLES } from '../../programs/examples';
import type { GoldenScenarioTemplate } from './clusterScenarios';

const FAILOVER: GoldenScenarioTemplate['commands'] = [
  { atMs: 600, do: 'crash', node: 'leader' },
  { atMs: 1200, do: 'restart', node: 'crashed' },
];

/** Sends the values that would differ between JavaScript engines or time zones if the program ran natively. */
const HOST_DEPENDENT_VALUES = `import type { Program } from 'conclave';
export default {
  init: () => ({ leader: null }),
  onStart: (state, node) => node.setTimer('tick', 10 + Math.random() * 50),
  onMessage: { VALUES() {} },
  onTimer: {
    tick(state, node) {
      const x: number = Math.random() * node.random(1, 1000);
      const date = new Date(Date.now() * 1e6);
      node.broadcast('VALUES', String([Math.sin(x), x ** 1.7, Math.log(x), date, date.getHours()]));
      node.setTimer('tick', 50, 100);
    },
  },
} satisfies Program;`;

/** Sends what depends on hashes and floating-point functions. */
const PYTHON_VALUES = `import math, random, time
from conclave import Node, on_message, on_timer

class Values(Node):
    def on_start(self, saved):
        self.seen = set()
        self.set_timer("tick", 10 + random.random() * 50)

    @on_message("VALUES")
    def on_values(self, sender, text):
        self.seen.add(text[:6])

    @on_timer("tick")
    def tick(self):
        x = random.random() * self.random(1, 1000)
        values = [math.sin(x), x ** 1.7, time.time(), list(self.seen), 3 ** 99]
        self.broadcast("VALUES", text=str(values))
        self.set_timer("tick", 50, 100)`;

export const GOLDEN_PROGRAM_SCENARIOS: readonly (GoldenScenarioTemplate & {
  readonly program: string;
})[] = [
  {
    name: 'Chang-Roberts',
    program: PROGRAM_EXAMPLES['chang-roberts'],
    nodes: [3, 17, 5, 24, 1].map((priority) => ({ id: `p${priority}`, priority })),
    network: { fifo: true },
    untilMs: 1000,
  },
  {
    name: 'Bully failover',
    program: PROGRAM_EXAMPLES.bully,
    nodes: 4,
    commands: FAILOVER,
    untilMs: 1600,
  },
  {
    name: 'Raft failover with loss, duplicates and slow disks',
    program: PROGRAM_EXAMPLES['raft-election'],
    nodes: 5,
    network: { loss: 0.1, duplicate: 0.1 },
    disk: { writeMs: [1, 5] },
    commands: FAILOVER,
    untilMs: 1600,
  },
  {
    name: 'TypeScript with randomness, dates and inexact math',
    program: HOST_DEPENDENT_VALUES,
    nodes: 2,
    untilMs: 500,
  },
  {
    name: 'Python Raft failover',
    program: PYTHON_EXAMPLES['raft-election'],
    nodes: 3,
    commands: FAILOVER,
    untilMs: 1600,
  },
  {
    name: 'Python with randomness, sets and inexact math',
    program: PYTHON_VALUES,
    nodes: 2,
    untilMs: 500,
  },
];

/**
 * What sentences foretell: that nobody else leads for so long. Written down when it is said and held against what came
 * of it, unless somebody interfered meanwhile. For tests only.
 */
import type { Micros, NodeId } from '../../engine/protocol';
import type { Witness } from './witness';

interface Promise {
  readonly text: string;
  /** Events handled when it was said. */
  readonly events: number;
  readonly untilUs: Micros;
  /** Who may lead all the same; empty: nobody. */
  readonly but: NodeId;
}

const SPAN = String.raw`for another (\d+(?:\.\d+)?) (ms|s)`;
const KEPT = new RegExp(
  String.raw`(?:(n\d+)'s|(n\d+) is down, and its) \w+ blocks all other candidates ${SPAN}`,
);
const CLOSED = new RegExp(
  String.raw`(?:old \w+ blocks all candidates|the \w+ is unavailable|After a restart, .* cannot vote)()() ${SPAN}`,
);

export class Foretold {
  private readonly promises: Promise[] = [];

  /** `slackUs`: by how much a span may have been rounded up. */
  constructor(private readonly slackUs: Micros) {}

  /** Takes down what a sentence says of the future, at this instant. */
  hear(text: string, us: Micros, events: number): void {
    const [, up = '', down = '', span, unit] = KEPT.exec(text) ?? CLOSED.exec(text) ?? [];
    if (span === undefined) return;
    const leftUs = Number(span) * (unit === 's' ? 1_000_000 : 1000) - this.slackUs;
    this.promises.push({ text, events, untilUs: us + leftUs, but: up || down });
  }

  /** What came otherwise. `isDeed`: true for the event of a command. */
  broken({ after }: Witness, isDeed: (event: number) => boolean): readonly string[] {
    return this.promises.flatMap(({ text, events, untilUs, but }) => {
      for (let at = events + 1; at < after.length; at++) {
        const then = after[at];
        if (then === undefined || then.us >= untilUs || isDeed(at - 1)) return [];
        const other = then.seats.find(({ node }) => node !== but);
        if (other !== undefined) return [`${other.node} leads at ${then.us}, but: ${text}`];
      }
      return [];
    });
  }
}

/**
 * Test helper that records captions predicting that no other node can lead for some time, and
 * checks them against the rest of the run unless a command intervenes.
 */
import type { Micros, NodeId } from '../../engine/protocol';
import type { Witness } from './witness';

interface Promise {
  readonly text: string;
  /** Number of events processed when the prediction was made. */
  readonly events: number;
  readonly untilUs: Micros;
  /** The one node that may still become the leader, or an empty string if none may. */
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

  /** `slackUs` is how much a caption's duration may have been rounded up. */
  constructor(private readonly slackUs: Micros) {}

  /** Records the prediction in a caption shown at time `us`, if it makes one. */
  hear(text: string, us: Micros, events: number): void {
    const [, up = '', down = '', span, unit] = KEPT.exec(text) ?? CLOSED.exec(text) ?? [];
    if (span === undefined) return;
    const leftUs = Number(span) * (unit === 's' ? 1_000_000 : 1000) - this.slackUs;
    this.promises.push({ text, events, untilUs: us + leftUs, but: up || down });
  }

  /**
   * Returns an error for each prediction that turned out false. `isCommand` identifies the events
   * of commands.
   */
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

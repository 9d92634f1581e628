/** Shows the moves of the exploration without a clock to the safety checkers, as if they were the steps of a run. */
import { Kernel } from '../../engine/kernel';
import type { Fact, Step, WorldView } from '../../engine/protocol';
import type { RunSpec } from '../../engine/types/runSpec';
import type { Checker, Property } from '../../properties/types';
import { buildCheckerRunInfo } from '../../session/replay/runRecorder';
import type { Move } from './nodeModel';

/** A sequence of moves, linked from the last one. */
export interface Path {
  readonly previous: Path | null;
  readonly move: Move;
  readonly length: number;
}

export const extendPath = (previous: Path | null, move: Move): Path => ({
  previous,
  move,
  length: (previous?.length ?? 0) + 1,
});

export class PathChecker {
  private readonly checkers: readonly (readonly [id: string, Checker])[];
  /** Only tells the checkers which nodes exist, and that all are up. */
  private readonly world: WorldView;
  /** The prefixes of the last path by length, with the checkers' marks. The next path usually shares most of them. */
  private readonly stack: { readonly path: Path | null; readonly marks: readonly unknown[] }[] = [];

  constructor(spec: RunSpec, properties: readonly Property[]) {
    const run = buildCheckerRunInfo(spec);
    this.checkers = properties.map((property) => [property.id, property.start(run)]);
    this.world = new Kernel(spec).view;
    this.push(null);
  }

  /** Returns the ID of a property that the move violates at the end of the path, or null. */
  findViolation(path: Path | null, move: Move): string | null {
    const missing: Path[] = [];
    let shared = path;
    while (shared !== null && this.stack[shared.length]?.path !== shared) {
      missing.unshift(shared);
      shared = shared.previous;
    }
    this.stack.length = (shared?.length ?? 0) + 1;
    const marks = this.stack.at(-1)?.marks ?? [];
    for (const [index, [, checker]] of this.checkers.entries()) checker.rewind(marks[index]);
    for (const prefix of missing) {
      this.see(prefix.move);
      this.push(prefix);
    }
    return this.see(move);
  }

  private push(path: Path | null): void {
    this.stack.push({ path, marks: this.checkers.map(([, checker]) => checker.mark()) });
  }

  private see({ trigger, before, after, effects, interruption }: Move): string | null {
    const number = this.stack.length;
    const node = before.name;
    const delivered = trigger.kind === 'deliver' ? trigger.message : null;
    const step: Step = {
      event: {
        number,
        us: number,
        kind: trigger.kind,
        actor: node,
        message: delivered?.id ?? null,
        timer: null,
        command: null,
        sends: [0, 0],
      },
      node,
      part: '',
      before: before.state,
      after: (interruption ?? after)?.state ?? null,
      effects,
      message: delivered?.message ?? null,
      from: delivered?.from ?? null,
      byHand: false,
      params: this.world.params,
      world: this.world,
    };
    const facts: Fact[] = [];
    for (const effect of effects) {
      if (effect.do !== 'believes') continue;
      const { leader, attempt } = effect;
      facts.push({ fact: 'belief', event: number, us: number, node, leader, attempt });
    }
    let violated: string | null = null;
    for (const [id, { see }] of this.checkers) if (see(step, facts) !== null) violated ??= id;
    return violated ?? (interruption === undefined ? null : this.see(interruption.restart));
  }
}

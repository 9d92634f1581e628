/** A run that gets its commands while it is computed, and that can go back to try other commands. */
import type { Algorithm, Command, CommandAction, Micros, Step } from '../../engine/protocol';
import type { CommandSpec } from '../../engine/types/runSpec';
import type { Property } from '../../properties/types';
import { buildCommandSpec } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';
import { JudgedRun } from '../search/judgedRun';

export class SteeredRun extends JudgedRun {
  private specs: readonly CommandSpec[] = [];

  /** `start` must have no commands. */
  constructor(
    readonly start: Scenario,
    algorithm: Algorithm,
    properties: readonly Property[],
    onStep: (step: Step) => void,
  ) {
    super(start, algorithm, { properties, recovery: false }, onStep);
  }

  /** The commands so far. The list is replaced, never changed. */
  get script(): readonly CommandSpec[] {
    return this.specs;
  }

  /** Commands that have been executed must stay the same. */
  set script(specs: readonly CommandSpec[]) {
    this.specs = specs;
    this.run.kernel.setCommands(specs);
  }

  get commands(): readonly Command[] {
    return this.specs.map(({ command }) => command);
  }

  /** `us` must not be before an earlier command. */
  add(us: Micros, actions: readonly (CommandAction & Pick<Command, 'after'>)[]): void {
    const added = actions.map((action, index) =>
      buildCommandSpec({ atMs: us / 1000, ...action }, this.specs.length + index),
    );
    this.script = [...this.specs, ...added];
  }

  /** Returns a function that goes back to this moment. Going back invalidates later checkpoints. */
  checkpoint(): () => void {
    const { specs, us, isIncomplete, error } = this;
    const restore = this.run.checkpoint();
    return () => {
      restore();
      Object.assign(this, { us, isIncomplete, error });
      this.script = specs;
    };
  }
}

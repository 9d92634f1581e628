/**
 * Starts the slowest unit test files first. In a fresh clone, Vitest orders files by size, so a short file with slow
 * tests would run last, with the other core idle.
 */
import { BaseSequencer } from 'vitest/node';

const SLOWEST =
  /\/(extremeSettings|faultTable|largeClusters|runAssignment|serviceOutageTable)\.test/;

export class SlowestFirstSequencer extends BaseSequencer {
  /**
   * @override
   * @param {import('vitest/node').TestSpecification[]} files
   */
  async sort(files) {
    return (await super.sort(files)).toSorted(
      (a, b) => Number(SLOWEST.test(b.moduleId)) - Number(SLOWEST.test(a.moduleId)),
    );
  }
}

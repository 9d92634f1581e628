/**
 * Checks that a share link reproduces its original run, with the same hash after the same number of
 * events. Runs without the UI, property checks or a trace.
 */
import { Kernel } from '../../engine/kernel';
import type { Algorithm } from '../../engine/protocol';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import type { ShareLinkContent, Scenario } from '../../scenario/types';

/**
 * Whether replaying a share link gave the original run. `ended` means that the replay had fewer
 * events than the link expects.
 */
export type RunReproductionResult = 'reproduced' | 'diverged' | 'ended';

/**
 * Runs a share link's scenario up to the event at which the link was copied. An error in a handler
 * ends the run.
 */
export function checkLinkReproducesRun(
  scenario: Scenario,
  algorithm: Algorithm,
  at: NonNullable<ShareLinkContent['at']>,
): RunReproductionResult {
  const kernel = new Kernel(buildRunSpec(scenario, algorithm));
  try {
    while (kernel.events < at.event && kernel.step());
  } catch {
    return 'ended';
  }
  if (kernel.events < at.event) return 'ended';
  return kernel.hash() === at.hash ? 'reproduced' : 'diverged';
}

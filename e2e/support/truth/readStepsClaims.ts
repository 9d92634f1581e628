/** Extracts claims from the Steps tab: each node's status from its lane's head, and the arrows. */
import type { PageSnapshot } from './capturePageSnapshot';
import type { UiClaim } from './uiClaimTypes';

/** An arrow's line stops at most this far before its lane, to leave room for the tip and the mark. */
const TIP_GAP = 20;

export function readStepsClaims({ steps }: PageSnapshot): readonly UiClaim[] {
  if (steps === null) return [];
  const by = 'steps';
  const heads = steps.heads.filter(({ name }) => !name.startsWith('…'));
  if (steps.heads.length === 0) return [{ by, on: 'unreadable', text: 'no names of lanes' }];
  const findNodesNear = (x: number, distance: number): readonly string[] =>
    heads.filter((head) => Math.abs(head.x - x) <= distance).map(({ name }) => name);
  return [
    ...heads.map(({ name, status }): UiClaim => ({ by, on: 'lane', node: name, is: status })),
    ...steps.arrows.map(({ sent, fromX, toX, passesPlayhead }): UiClaim => ({
      by,
      on: 'arrow',
      sent,
      named: heads.map(({ name }) => name),
      from: findNodesNear(fromX, 0.5),
      to: findNodesNear(toX, TIP_GAP),
      isInFlight: passesPlayhead,
    })),
  ];
}

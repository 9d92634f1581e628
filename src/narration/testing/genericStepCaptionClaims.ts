/**
 * Test checks for the generic event captions, which are used when an algorithm has no caption of
 * its own. Most keys have the form `step_<cause>_<change>_<send>`.
 */
import type { Step } from '../../engine/protocol';
import type { CaptionCheckContext, PhraseChecks } from './captionClaimHelpers';
import { believesItIsLeader, getNodeSnapshot, hasPendingDiskWrite } from './captionClaimHelpers';

type Check = (
  context: CaptionCheckContext & { readonly step: Step },
  values: Parameters<PhraseChecks[string]>[0],
) => boolean;

const listRecipients = ({ effects }: Step): readonly string[] =>
  effects.flatMap((effect) => (effect.do === 'send' ? [effect.to] : []));
const isKind =
  (...kinds: readonly string[]): Check =>
  ({ step }) =>
    kinds.includes(step.event.kind);
const dropsOwn =
  (isUp: boolean): Check =>
  ({ step: { event }, now }, { from }) =>
    event.kind === 'drop' &&
    event.message === null &&
    getNodeSnapshot(now, String(from)).up === isUp;
const isQueued =
  (reason: string): Check =>
  ({ step, now }, { to }) => {
    const { up, paused } = getNodeSnapshot(now, String(to));
    if (!up || paused) return reason === (up ? 'paused' : 'down');
    return reason === (step.world.node(String(to)).writingUntilUs === null ? 'busy' : 'writing');
  };

/** `getSent` returns the trace's record of a message. */
export function createGenericStepPhraseChecks(
  getSent: (message: number) => { readonly to: string; readonly fate: string },
): PhraseChecks {
  const hasFate =
    (fate: string): Check =>
    ({ step }, { from, to }) => {
      const sent = getSent(step.event.message ?? 0);
      return step.from === from && sent.to === to && sent.fate === fate;
    };
  const checks: { readonly [key: string]: Check } = {
    dropLost: hasFate('lost'),
    dropCut: hasFate('cut'),
    dropCrashed: hasFate('crashed'),
    dropBlocked: hasFate('blocked'),
    dropByHand: hasFate('byHand'),
    dropOwn: dropsOwn(false),
    dropOwnBlocked: dropsOwn(true),
    arriveDown: isQueued('down'),
    arrivePaused: isQueued('paused'),
    arriveWriting: isQueued('writing'),
    arriveBusy: isQueued('busy'),
    'arrive*': ({ step }, { from, to }) =>
      from === (step.from ?? '') && to === (step.node ?? step.event.actor),
    'step_*': ({ step }, { node }) => node === (step.node ?? step.event.actor),
    'step_deliver_*': ({ step }, { from }) => step.event.kind === 'deliver' && step.from === from,
    'step_own_*': ({ step: { event } }) => event.kind === 'deliver' && event.message === null,
    'step_timer_*': isKind('timer'),
    'step_written_*': isKind('written'),
    'step_request_*': isKind('request'),
    'step_act_*': isKind('act'),
    'step_start_*': isKind('start'),
    'step_restart*': isKind('restart'),
    'step_*_leads*': ({ now }, { node, attempt = '' }) =>
      believesItIsLeader(now, String(node), String(attempt)),
    'step_*_follows*': ({ now }, { node, leader, attempt }) => {
      const belief = getNodeSnapshot(now, String(node));
      return belief.leader === leader && (attempt === undefined || belief.attempt === attempt);
    },
    'step_*_forgets_*': ({ now }, { node }) => getNodeSnapshot(now, String(node)).leader === null,
    'step_*_one': ({ step }, { to }) => [...new Set(listRecipients(step))].join() === to,
    'step_*_many': ({ step }, { count }) => new Set(listRecipients(step)).size === count,
    'step_*_mixed': ({ step }, { count }) => listRecipients(step).length === count,
    'step_*_writes': hasPendingDiskWrite,
  };
  return Object.fromEntries(
    Object.entries(checks).map(([key, check]): [string, PhraseChecks[string]] => [
      `narration:${key}`,
      (values, _world, step, context) => !!step && check({ ...context, step }, values),
    ]),
  );
}

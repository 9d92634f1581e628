/** Summarizes a network link's delay, loss, duplication and ordering. */
import type { NetworkLinkSettings } from '../../../engine/protocol';
import type { TranslatableText } from '../../state/actions/menuActionTypes';

/** A delay is a fixed value, a range, or a distribution given by its median and 99th percentile. */
function describeDelay(delay: NonNullable<NetworkLinkSettings['delayMs']>): TranslatableText {
  if (typeof delay === 'number') return { key: 'rules.fixed', values: { ms: delay } };
  if ('dist' in delay) return { key: 'rules.spread', values: { p50: delay.p50, p99: delay.p99 } };
  return { key: 'rules.range', values: { from: delay[0], to: delay[1] } };
}

/**
 * Describes a network link's settings in words. Loss, duplication and FIFO ordering are omitted
 * when they are zero or off.
 */
export function describeNetworkLinkSettings({
  delayMs,
  loss,
  duplicate,
  fifo,
}: NetworkLinkSettings): readonly TranslatableText[] {
  const percent = (fraction: number): number => Math.round(fraction * 1000) / 10;
  return [
    ...(delayMs === undefined ? [] : [describeDelay(delayMs)]),
    ...(loss ? [{ key: 'rules.loss', values: { percent: percent(loss) } }] : []),
    ...(duplicate ? [{ key: 'rules.duplicate', values: { percent: percent(duplicate) } }] : []),
    ...(fifo === true ? [{ key: 'rules.fifo' }] : []),
  ];
}

/** Tests parameter labels and their fallback. */
import { expect, it } from 'vitest';
import { getParamLabel } from './paramLabel';

it('prefers the label in the algorithm’s texts', () => {
  const spec = { name: 'okWaitMs', help: 'param.okWaitMs' };
  expect(getParamLabel(spec, { 'param.okWaitMs.label': 'OK timeout' })).toBe('OK timeout');
});

it.each([
  ['leaseRenewalMs', 'Lease renewal'],
  ['quorum', 'Quorum'],
  ['phase2Retries', 'Phase2 retries'],
])('spells out %s if it has no label', (name, label) => {
  expect(getParamLabel({ name, help: `param.${name}` }, {})).toBe(label);
});

/** Tests the validation of parameters that hold a list of numbers. */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../../algorithms/paxos/index';
import { validateScenario } from '../validation/validateScenario';

function validateParam(proposeAtMs: unknown) {
  const params = { variant: 'single', proposeAtMs };
  return validateScenario({ v: 2, algorithm: 'paxos', nodes: 3, params }, algorithm, 'link');
}

describe('a number list parameter', () => {
  it('accepts a valid list unchanged', () => {
    const result = validateParam([0, 12.5]);
    expect(result.ok && result.value.params?.['proposeAtMs']).toEqual([0, 12.5]);
  });

  it.each<[unknown, string]>([
    [7, 'params.proposeAtMs'],
    [[], 'params.proposeAtMs'],
    [[0, 'soon'], 'params.proposeAtMs[1]'],
    [[-1], 'params.proposeAtMs[0]'],
  ])('rejects %j and reports the path of the problem', (value, path) => {
    const result = validateParam(value);
    expect(result.ok).toBe(false);
    if (!result.ok) expect(result.problems[0]?.path).toEqual(path);
  });
});

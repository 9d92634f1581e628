/** Tests the properties of a protocol that is embedded in another algorithm. */
import { expect, it, vi } from 'vitest';
import { algorithm as etcd } from '../algorithms/etcd/index';
import { PropertyCheckedRun } from '../fuzz/propertyCheckedRun';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { createRaftEmbedding, adaptPropertiesToEmbeddedLayer } from './embeddedLayerProperties';
import { createStatefulChecker } from './rewindableState';
import type { Property } from './types';

it('passes the evaluation time to an embedded checker', () => {
  const hooks = {
    judge: vi.fn(() => null),
    assumed: vi.fn(() => ({ held: true, why: '' })),
    remark: vi.fn(() => ''),
  };
  const property: Property = {
    id: 'X1',
    kind: 'IF',
    claim: '',
    assumes: '',
    source: '',
    start: () => createStatefulChecker([], { see: () => null, ...hooks }),
  };
  const run = new PropertyCheckedRun(
    buildRunSpec({ v: 2, algorithm: 'etcd', nodes: 3 }, etcd),
    adaptPropertiesToEmbeddedLayer([property], createRaftEmbedding('replica')),
  );
  run.kernel.step();
  run.findings(123);
  for (const hook of Object.values(hooks)) {
    expect(hook).toHaveBeenLastCalledWith(expect.anything(), expect.anything(), 123);
  }
});

/** Tests when connections break, which nodes are notified, and how new connections are reported. */
import { describe, expect, it } from 'vitest';
import { Kernel } from '../kernel';
import type { Algorithm, Context, MessageContext, ProtocolLayer, LayerState } from '../protocol';
import { TestClusterDriver, createTestRunSpec } from '../testing/clusterDriver';
import { createTimedCommands } from '../testing/toyRuns';
import { toyAlgorithm } from '../testing/toyAlgorithm';

interface State extends LayerState {
  readonly heard: string[];
}

type Messages = { Hello: object; Gone: object };
type Ctx = MessageContext<Messages, 'hello'>;

/** A layer that broadcasts `Hello` when its timer fires, and logs what it receives. */
const part: ProtocolLayer<State, Messages, 'hello'> = {
  messages: { Hello: {}, Gone: {} },
  timers: ['hello'],
  suspect: 'hello',
  init: () => ({ stable: {}, heard: [] }),
  copyState: (s) => ({ ...s, heard: [...s.heard] }),
  onStart: () => undefined,
  onRestart: () => undefined,
  on: {
    Hello: (s, _m, ctx: Ctx) => void s.heard.push(`hello ${ctx.from}`),
    Gone: (s, _m, ctx: Ctx) => void s.heard.push(`gone ${ctx.from}`),
  },
  timeouts: { hello: (_s, ctx: Context<Messages, 'hello'>) => ctx.broadcast({ type: 'Hello' }) },
  connection: {
    closed: 'Gone',
    isOpen: (s, other) => s.heard.includes(`hello ${other}`),
  },
  onConnect: (s, ctx) => void s.heard.push(`new ${ctx.from}`),
};

const greeterAlgorithm: Algorithm = {
  ...toyAlgorithm,
  kinds: { node: { parts: { toy: part as unknown as ProtocolLayer }, order: ['toy'] } },
};

const getReceived = (driver: TestClusterDriver, node: string): readonly string[] =>
  driver.state<State>(node).heard;

describe('a process crash', () => {
  it('notifies only connected nodes, after one network delay', () => {
    const driver = new TestClusterDriver(greeterAlgorithm, { nodes: 3, delayUs: 1000 });
    driver.cut('n1', 'n3').fire('n1', 'hello').settle().heal();
    driver.do({ do: 'crash', node: 'n1' });
    expect(getReceived(driver, 'n2')).toEqual(['hello n1']);
    driver.advance(1000);
    expect(getReceived(driver, 'n2')).toEqual(['hello n1', 'gone n1']);
    expect(getReceived(driver, 'n3')).toEqual([]);
  });

  it('notifies no node after a power loss or disk wipe, or across a cut link', () => {
    for (const command of [
      { do: 'crash', node: 'n1', how: 'power' } as const,
      { do: 'wipe', node: 'n1' } as const,
    ]) {
      const driver = new TestClusterDriver(greeterAlgorithm, { nodes: 2 })
        .fire('n1', 'hello')
        .settle();
      driver.do(command).settle();
      expect(getReceived(driver, 'n2')).toEqual(['hello n1']);
    }
    const cut = new TestClusterDriver(greeterAlgorithm, { nodes: 2 })
      .fire('n1', 'hello')
      .settle()
      .cut('n1', 'n2');
    cut.do({ do: 'crash', node: 'n1' }).settle();
    expect(getReceived(cut, 'n2')).toEqual(['hello n1']);
  });
});

describe('a message to a crashed process', () => {
  const refusing: ProtocolLayer = {
    ...(part as unknown as ProtocolLayer),
    refuse: ({ type }) => (type === 'Hello' ? { type: 'Gone' } : null),
  };
  const algorithm = {
    ...toyAlgorithm,
    kinds: { node: { parts: { toy: refusing }, order: ['toy'] } },
  };

  it('is refused after one round trip', () => {
    const driver = new TestClusterDriver(algorithm, { nodes: 2, delayUs: 1000 });
    driver.do({ do: 'crash', node: 'n1' }).fire('n2', 'hello').advance(1999);
    expect(getReceived(driver, 'n2')).toEqual([]);
    driver.advance(1);
    expect(getReceived(driver, 'n2')).toEqual(['gone n1']);
  });

  it('gets no reply after a power loss, across a cut link, or from a layer without a refuse handler', () => {
    const crash = { do: 'crash', node: 'n1' } as const;
    for (const driver of [
      new TestClusterDriver(algorithm, { nodes: 2 }).do({ ...crash, how: 'power' }),
      new TestClusterDriver(algorithm, { nodes: 2 }).do(crash).cut('n1', 'n2'),
      new TestClusterDriver(greeterAlgorithm, { nodes: 2 }).do(crash),
    ]) {
      expect(getReceived(driver.fire('n2', 'hello').settle(), 'n2')).toEqual([]);
    }
  });
});

describe('a new connection', () => {
  it('is reported once to each end, with the first message after a loss', () => {
    const driver = new TestClusterDriver(greeterAlgorithm, { nodes: 2 });
    driver.fire('n1', 'hello').settle().cut('n1', 'n2').fire('n1', 'hello').settle().heal();
    driver.fire('n1', 'hello').settle().fire('n1', 'hello').settle().fire('n2', 'hello').settle();
    expect(getReceived(driver, 'n2')).toEqual(['hello n1', 'new n1', 'hello n1', 'hello n1']);
    expect(getReceived(driver, 'n1')).toEqual(['new n2', 'hello n2']);
  });

  it('follows a crash, while the close notification still uses the old connection', () => {
    const driver = new TestClusterDriver(greeterAlgorithm, { nodes: 2 })
      .fire('n1', 'hello')
      .settle();
    driver.do({ do: 'crash', node: 'n1' }).settle().do({ do: 'restart', node: 'n1' });
    driver.fire('n1', 'hello').settle();
    expect(getReceived(driver, 'n2')).toEqual(['hello n1', 'gone n1', 'new n1', 'hello n1']);
  });

  it('is still reported after restoring a snapshot', () => {
    const spec = {
      ...createTestRunSpec(greeterAlgorithm, { nodes: 2 }),
      commands: createTimedCommands([
        { atMs: 1, do: 'cut', from: 'n1', to: 'n2' },
        { atMs: 2, do: 'timeout', node: 'n1' },
        { atMs: 9, do: 'heal' },
        { atMs: 10, do: 'timeout', node: 'n1' },
      ]),
    };
    const first = new Kernel(spec);
    while (first.us < 9000) first.step();
    const second = new Kernel(spec);
    second.restore(first.snapshot());
    while (second.step());
    expect((second.view.node('n2').state as State).heard).toEqual(['new n1', 'hello n1']);
  });
});

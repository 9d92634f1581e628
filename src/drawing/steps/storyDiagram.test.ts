/** Tests that the diagram beside a violation's steps shows only what happened in the run. */
import { expect, it } from 'vitest';
import { listViolationSteps } from '../../narration/violations/violationSteps';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import { BUG_EXAMPLES } from '../../tests/mutants/bugExamples';
import { buildStoryDiagram, layoutStoryDiagram } from './storyDiagram';
import type { StoryDiagram } from './storyDiagram';

function layOut(diagram: StoryDiagram) {
  const places = diagram.steps.map((_, at) => ({
    top: 40 * at,
    y: 40 * at + 20,
    bottom: 40 * at + 40,
  }));
  return layoutStoryDiagram(diagram, places, {
    width: 240,
    height: 40 * places.length + 20,
    current: 0,
  });
}

async function drawExample(bug: string): Promise<StoryDiagram> {
  const run = await runScenarioDocument({ ...BUG_EXAMPLES[bug]!.scenario, bug });
  const violation = run.findings().find(({ id }) => id === run.algorithm.bug?.property)!.breach!;
  return buildStoryDiagram(run, listViolationSteps(run, violation), violation.nodes);
}

it.for(Object.keys(BUG_EXAMPLES))('draws and names the received messages with %s', async (bug) => {
  const diagram = await drawExample(bug);
  const { run, steps, messages, names } = diagram;
  const layout = layOut(diagram);
  // A message from a node to itself does not cross the network.
  const received = steps
    .filter(({ event, node }) => ![null, node].includes(run.step(event).from))
    .map(({ event }) => run.trace.messageOf(event));
  expect(layout.arrows.map(({ sent }) => sent)).toEqual(expect.arrayContaining(received));
  for (const { index, type, from, to, sentBy, endedBy, fate } of messages) {
    expect(run.trace.sent(index)).toMatchObject({ from, to });
    expect(run.trace.messageOf(endedBy)).toBe(index);
    expect(fate !== 'delivered').toBe(run.trace.kind(endedBy) === 'drop');
    const own = names.filter((_, at) => [sentBy, endedBy].includes(steps[at]!.event)).flat();
    expect(own.map(({ name }) => name).join()).toContain(type);
  }
  for (const { path } of layout.arrows) expect(path).not.toMatch(/NaN|undefined|Infinity/);
});

it('shows the crash and both leaders on their lanes', async () => {
  const { lanes, marks } = layOut(await drawExample('vote-not-durable'));
  const [n1, n2, n3] = lanes.map(({ spans }) => [...new Set(spans.map(({ status }) => status))]);
  expect(n1?.slice(0, 3)).toEqual(['plain', 'stands', 'claims']);
  expect(n2).toEqual(['plain', 'down']);
  expect(n3?.slice(0, 2)).toEqual(['plain', 'stands']);
  expect(marks.filter(({ kind }) => kind === 'crown').map(({ node }) => node)).toEqual([
    'n1',
    'n3',
  ]);
});

it('starts a message that waited for a disk write at the step that sent it', async () => {
  const commands = [{ atMs: 1, do: 'timeout', node: 'n1' }];
  const setup = { algorithm: 'raft', nodes: 3, network: { delayMs: 5 }, disk: { writeMs: 2 } };
  const run = await runScenarioDocument({ ...setup, commands, untilMs: 20 });
  const events = Array.from({ length: run.trace.length }, (_, event) => run.trace.event(event));
  const steps = [
    events.find(({ kind, actor }) => kind === 'deliver' && actor === 'n2')!,
    events.find(({ message }) => message !== null && run.trace.sent(message).from === 'n2')!,
  ].map(({ number, actor }) => ({ event: number, node: actor }));
  const { messages, names } = buildStoryDiagram(run, steps, []);
  expect(run.trace.kind(run.trace.sent(messages[1]!.index).sentBy)).toBe('written');
  expect(messages[1]).toMatchObject({ sentBy: steps[0]!.event, endedBy: steps[1]!.event });
  expect(names).toMatchObject([
    [{ name: 'RequestVote', from: 'n1' }, { name: 'RequestVoteReply' }],
    [],
  ]);
});

it('marks the step in which a handler failed, which is not in the trace', async () => {
  const run = await runScenarioDocument({ algorithm: 'raft', nodes: 3, untilMs: 1 });
  const { marks } = layOut(buildStoryDiagram(run, [{ event: run.trace.length, node: 'n2' }], []));
  expect(marks).toMatchObject([{ node: 'n2', isFocused: true }]);
});

it('gives lanes only to the nodes involved, if there are more than five', async () => {
  const drawLanes = async (nodes: number) => {
    const run = await runScenarioDocument({ algorithm: 'raft', nodes, untilMs: 1 });
    return buildStoryDiagram(run, [{ event: 1, node: 'n2' }], ['n4']).nodes;
  };
  expect(await drawLanes(5)).toHaveLength(5);
  expect(await drawLanes(6)).toEqual(['n2', 'n4']);
});

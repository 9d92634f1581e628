/** Tests that the diagram beside a violation's steps shows only what happened in the run. */
import { expect, it } from 'vitest';
import { listViolationSteps } from '../../narration/violations/violationSteps';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import { BUG_EXAMPLES } from '../../tests/mutants/bugExamples';
import { buildStepDiagram } from './buildStepDiagram';
import { routeArrows } from './routeArrows';

async function drawViolation(document: object) {
  const run = await runScenarioDocument(document);
  const violation = run.findings().find(({ id }) => id === run.algorithm.bug?.property)!.breach!;
  const steps = listViolationSteps(run, violation);
  return { run, steps, ...buildStepDiagram(run, steps, violation.nodes) };
}

const drawExample = (bug: string) => drawViolation({ ...BUG_EXAMPLES[bug]!.scenario, bug });

it.for(Object.keys(BUG_EXAMPLES))('draws only messages that were sent with %s', async (bug) => {
  const { run, steps, lanes, arrows } = await drawExample(bug);
  // A message from a node to itself does not cross the network.
  const receiving = steps.filter(({ event, node }) => ![null, node].includes(run.step(event).from));
  expect(arrows.map(({ toRow }) => steps[toRow])).toEqual(expect.arrayContaining(receiving));
  for (const { sent, fromLane, toLane, fromRow, toRow, isSenderListed, isDropped } of arrows) {
    const { from, to, sentBy, fate } = run.trace.sent(sent);
    expect([lanes[fromLane]?.node, lanes[toLane]?.node]).toEqual([from, to]);
    expect(run.step(steps[toRow]!.event).event.message).toBe(sent);
    if (isDropped) expect(fate).not.toBe('delivered');
    const { event } = steps[fromRow]!;
    if (isSenderListed) expect(event).toBe(sentBy);
    else
      expect([steps[fromRow - 1]?.event ?? -1, sentBy, event]).toSatisfy(
        ([a, b, c]) => a <= b && b < c,
      );
  }
  const rowYs = [...steps, null].map((_, row) => 30 + 40 * row);
  for (const { line, head } of routeArrows(arrows, { laneWidth: 40, rowYs }))
    expect(line + head).not.toMatch(/NaN|undefined/);
});

it('shows the crash and both leaders on their lanes', async () => {
  const { lanes } = await drawExample('vote-not-durable');
  const [n1, n2, n3] = lanes.map(({ statuses }) => [...new Set(statuses.flat())]);
  expect(n1?.slice(0, 3)).toEqual(['plain', 'stands', 'claims']);
  expect(n2).toEqual(['plain', 'down']);
  expect(n3?.slice(0, 3)).toEqual(['plain', 'stands', 'claims']);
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
  const [, arrow] = buildStepDiagram(run, steps, []).arrows;
  expect(run.trace.kind(run.trace.sent(arrow!.sent).sentBy)).toBe('written');
  expect(arrow).toMatchObject({
    fromRow: 0,
    toRow: 1,
    isSenderListed: true,
    label: 'RequestVoteReply',
  });
});

it('gives lanes only to the nodes involved, if there are more than five', async () => {
  const drawLanes = async (nodes: number) => {
    const run = await runScenarioDocument({ algorithm: 'raft', nodes, untilMs: 1 });
    return buildStepDiagram(run, [{ event: 1, node: 'n2' }], ['n4']).lanes.map(({ node }) => node);
  };
  expect(await drawLanes(5)).toHaveLength(5);
  expect(await drawLanes(6)).toEqual(['n2', 'n4']);
});

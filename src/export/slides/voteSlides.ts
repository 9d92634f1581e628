/** Explains an election between given logs: the reason for each vote, and who else could win. */
import i18next from 'i18next';
import {
  findVotePredictor,
  listPossibleWinners,
  listServers,
  loadVotePredictor,
} from '../../lessons/questions/possibleWinners';
import { countStartupEvents } from '../../lib/countStartupEvents';
import { keepFormulasTogether } from '../../lib/keepFormulasTogether';
import { listStarters } from '../../session/exercises/describeExercise';
import type { ExerciseAnswer } from '../../session/exercises/exerciseAnswer';
import { viewAfter } from '../../session/replay/viewAfter';
import type { RunView } from '../../session/types';
import { createExportTextFormatter } from '../exportTextFormatter';
import { listVoteTables } from '../solution/voteTables';
import type { VoteTable } from '../solution/voteTables';
import type { ExerciseSlide } from './runSlides';
import { toParagraphs } from './slideLayouts';
import type { Paragraph } from './slideTypes';

const toRow = (head: string, rest: string, isStrong = true): Paragraph => ({
  segments: [
    { text: head, strong: isStrong },
    { text: ` ${rest}`, strong: false },
  ],
});

const getStart = (run: RunView): Pick<ExerciseSlide, 'position' | 'logsCaption'> => ({
  position: { event: countStartupEvents(run), us: 0 },
  logsCaption: i18next.t('slides.initialLogs'),
});

function planVotes(run: RunView, table: VoteTable): ExerciseSlide {
  const { t } = i18next;
  const { candidate, votes, needed, attemptSuffix = '' } = table;
  const attempt = run.facts.findLast((one) => one.fact === 'attempt' && one.node === candidate);
  const count = votes.filter(({ isGranted }) => isGranted).length;
  // Where servers converge on the best vote, the reasons come from the start.
  const isLater = table.attemptSuffix !== undefined && attempt !== undefined && attempt.us > 0;
  return {
    title: t('slides.votes', { candidate, count, needed, attemptSuffix }),
    body: votes.map(({ node, isGranted, reason }) =>
      toRow(t(isGranted ? 'slides.yes' : 'slides.no', { node }), keepFormulasTogether(reason)),
    ),
    ...(isLater
      ? {
          position: { event: attempt.event, us: attempt.us },
          logsCaption: t('slides.logsAtElection', { candidate }),
        }
      : getStart(run)),
  };
}

function planPossibleWinners(run: RunView): readonly ExerciseSlide[] {
  const { t } = i18next;
  const start = getStart(run);
  const { world } = viewAfter(run, start.position.event);
  const winners = listPossibleWinners(run, world);
  if (winners === null) return [];
  const servers = listServers(run);
  const rows = servers
    .filter((node) => world.node(node).up)
    .map((node) => {
      const { votes, canWin, needed } = findVotePredictor(run)!.predict(world, servers, node);
      const voters = votes.filter(({ isGranted }) => isGranted).map((vote) => vote.node);
      const wins = winners.includes(node);
      const head = t('slides.wouldGet', { node, count: voters.length });
      const later = wins && !canWin ? t('slides.winsLater') : '';
      return { needed, row: toRow(head, `(${voters.join(', ') || '–'})${later}`, wins) };
    });
  if (rows.length === 0) return [];
  const title = t(winners.length > 0 ? 'slides.canWin' : 'slides.noneCanWin', {
    servers: winners.join(', '),
  });
  const premise = toParagraphs(t('slides.ifFirst', { count: rows[0]!.needed }));
  return [{ title, body: [...premise, ...rows.map(({ row }) => row)], ...start }];
}

/** Returns no slides unless given logs decide the votes. */
export async function planVoteSlides(
  run: RunView,
  answer: ExerciseAnswer,
): Promise<readonly ExerciseSlide[]> {
  const logs = Object.values(run.scenario.initial?.logs ?? {});
  if (answer.isOnlyAboutLog || logs.flat().length === 0) return [];
  await loadVotePredictor(run.scenario, run.algorithm);
  const predictor = findVotePredictor(run);
  if (predictor === undefined) return [];
  const { say } = createExportTextFormatter(run, predictor.texts);
  return [
    ...listVoteTables(run, answer, predictor, say).map((table) => planVotes(run, table)),
    // If the first election comes later, the logs may have changed by then.
    ...(listStarters(run).length > 0 ? planPossibleWinners(run) : []),
  ];
}

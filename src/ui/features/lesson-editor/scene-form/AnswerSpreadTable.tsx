/** Shows how often each answer is correct in a sample of instances, and warns if one answer dominates. */
import type { ReactNode } from 'react';
import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import type { LoadedLessonScene } from '../../../../lessons';
import { formatResponse, hasDominantAnswer, startSamplingAnswerSpread } from '../../../../lessons';
import { runInTimeSlices } from '../../../lib/timeSlicing';
import { getTemplateSignature } from '../drafts/checkDraft';
import { ProblemList } from '../../../components/ProblemList';
import { useAsyncValue } from '../../../lib/useAsyncValue';
import { Table } from '../../../components/Table';

const SAMPLE_SIZE = 100;
const MAX_ROWS = 5;

export function AnswerSpreadTable({ scene }: { readonly scene: LoadedLessonScene }): ReactNode {
  const { t } = useTranslation();
  const signature = getTemplateSignature(scene);
  const sample = useCallback(
    async (isWanted: () => boolean) => {
      const sampling = startSamplingAnswerSpread(scene, SAMPLE_SIZE);
      let step = sampling.next();
      await runInTimeSlices(
        () => step.done === true || (step = sampling.next()).done === true,
        isWanted,
      );
      return step.value ?? null;
    },
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `signature` stands for `scene`
    [signature],
  );
  const spread = useAsyncValue(sample);
  if (spread === null) return <p className="note">{t('writing.sampling')}</p>;
  if (!spread.ok) return <ProblemList problems={spread.problems} />;
  const { instances, distinctInstances } = spread.value;
  const { options = [] } = scene.scene.ask ?? {};
  const optionTexts = new Map(
    options.map(({ text }, value) => [formatResponse({ type: 'choice', value }), text]),
  );
  const answers = spread.value.answers.map(({ answer, count }) => ({
    answer: optionTexts.get(answer) ?? answer,
    count,
  }));
  const rest = answers.length > MAX_ROWS + 1 ? answers.slice(MAX_ROWS) : [];
  const others = {
    answer: t('writing.otherAnswers', { count: rest.length }),
    count: rest.reduce((sum, { count }) => sum + count, 0),
  };
  const rows = rest.length === 0 ? answers : [...answers.slice(0, MAX_ROWS), others];
  const toPercent = (count: number): number => Math.round((100 * count) / instances);
  const [top] = answers;
  const repeats =
    distinctInstances < instances
      ? t('writing.repeatedVariants', { count: distinctInstances })
      : '';
  return (
    <>
      <Table
        className="table--compact writing__spread"
        caption={`${t('writing.spread', { count: answers.length, instances })} ${repeats}`}
        columns={[t('writing.spreadAnswer'), t('writing.spreadShare')]}
        hideHeaders
      >
        {rows.map((row, at) => (
          <tr key={at}>
            <th scope="row">{row.answer}</th>
            <td>
              <span
                data-others={row === others}
                style={{ width: `${0.7 * toPercent(row.count)}%` }}
              />
              {toPercent(row.count)}%
            </td>
          </tr>
        ))}
      </Table>
      {top !== undefined && hasDominantAnswer(spread.value) && (
        <p className="error-text">
          {t('writing.dominant', { answer: top.answer, percent: toPercent(top.count) })}
        </p>
      )}
    </>
  );
}

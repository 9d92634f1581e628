/** Shows what a homework submission contains, and lets a lecturer pass it on to grading. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { homeworkPlayerTexts } from '../../../../i18n/en/learn/homeworkPlayer';
import { lessonPlayerTexts } from '../../../../i18n/en/learn/lessonPlayer';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import type { SubmittedAnswer } from '../../../../lessons/submission';
import { decodeSubmission } from '../../../../lessons/submission';
import { Button } from '../../../components/Button';
import { Table } from '../../../components/Table';
import { ProblemList } from '../../../components/ProblemList';
import { useApp } from '../../../state/context/appContext';
import { openGradingPage } from '../../../state/actions/openGradingPage';
import { isKeyWithheld } from '../../../state/stores/ownHomework';
import { receiptStore } from '../../../state/stores/receiptStore';
import { describeResponse } from './describeResponse';
import { getLessonStore } from '../../../state/stores/lessonStore';
import './homework.css';

registerUiTranslations({ ...lessonPlayerTexts, ...homeworkPlayerTexts });

export function ReceiptDialog(): ReactNode {
  const { t } = useTranslation();
  const { text } = useStore(receiptStore);
  const app = useApp();
  const { active } = useStore(getLessonStore(app));
  // Grading the open homework would show the student its answers.
  const canGrade = active === null || !isKeyWithheld(active);
  const submission = decodeSubmission(text);
  if (!submission.ok) return <ProblemList problems={submission.problems} />;
  const { lesson, studentId, name, createdAtMs, answers } = submission.value;
  const details = [
    [t('receipt.lesson'), lesson],
    [t('student.id'), studentId],
    [t('receipt.name'), name],
    [t('receipt.created'), createdAtMs && new Date(createdAtMs).toLocaleString()],
  ].filter(([, value]) => value);
  const describe = ({ response, commands }: SubmittedAnswer): string =>
    [
      response && describeResponse(t, response),
      commands && t('student.actions', { count: commands.length }),
    ]
      .filter(Boolean)
      .join('. ') || t('student.unanswered');
  return (
    <div className="stack stack--loose stack--start receipt">
      <dl>
        {details.map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd dir="auto">{value}</dd>
          </div>
        ))}
      </dl>
      <p>{t('receipt.note')}</p>
      <Table columns={[t('student.question'), t('student.answer')]}>
        {answers.map((answer, index) => (
          <tr key={index}>
            <td dir="auto">{answer.questionId}</td>
            <td dir="auto">{describe(answer)}</td>
          </tr>
        ))}
      </Table>
      {canGrade && (
        <div className="dialog__buttons">
          <Button variant="outlined" onPress={() => openGradingPage(app, { submission: text })}>
            {t('receipt.grade')}
          </Button>
        </div>
      )}
    </div>
  );
}

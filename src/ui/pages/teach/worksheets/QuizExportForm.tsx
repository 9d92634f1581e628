/** Downloads variants of a lesson's questions as a question bank for Moodle or Canvas. */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_QUIZ_VARIANTS } from '../../../../export/exam/examLimits';
import type { QuestionBank } from '../../../../export/exam/questionBank';
import { buildQuestionBank } from '../../../../export/exam/questionBank';
import type { QuizFormat } from '../../../../export/exam/quizFile';
import { QUIZ_FORMATS, renderQuizFile } from '../../../../export/exam/quizFile';
import type { LoadedLesson } from '../../../../lessons';
import { ExportButton } from '../../../features/notices/ExportButton';
import { downloadBlob, toFileName } from '../../../lib/download';
import { BuildStatus, CountField, parseCount } from './ExamControls';
import type { ExamBuilder } from './useExamBuild';
import { useExamBuild } from './useExamBuild';

function downloadQuiz(bank: QuestionBank, format: QuizFormat): void {
  const file = renderQuizFile(bank, format);
  if (!file.ok) throw new Error(file.reason);
  const { extension, mediaType } = QUIZ_FORMATS[format];
  const name = `${toFileName(bank.title)}-${format}.${extension}`;
  downloadBlob(name, new Blob([file.value], { type: mediaType }));
}

export function QuizExportForm({ loaded }: { readonly loaded: LoadedLesson }): ReactNode {
  const { t } = useTranslation();
  const [countText, setCountText] = useState('20');
  const count = parseCount(countText, MAX_QUIZ_VARIANTS);
  const { progress, result } = useExamBuild(
    useMemo(
      (): ExamBuilder<QuestionBank> | null =>
        count === null ? null : (report) => buildQuestionBank(loaded, count, report),
      [loaded, count],
    ),
  );
  const describe = ({ questions }: QuestionBank): string =>
    t('quiz.ready', {
      count: questions.length,
      variants: questions.flatMap(({ variants }) => variants).length,
    });
  return (
    <div className="column exam-dialog">
      <p>{t('quiz.intro', { title: loaded.lesson.title })}</p>
      <div className="row row--loose">
        <CountField
          label={t('quiz.count')}
          text={countText}
          max={MAX_QUIZ_VARIANTS}
          onChange={setCountText}
        />
      </div>
      <BuildStatus progress={progress} result={result} describe={describe} />
      {(['moodle', 'qti'] as const).map((format) => (
        <div key={format} className="row row--loose">
          <ExportButton
            disabledReason={result?.ok ? null : t('worksheet.notReady')}
            label={t(`quiz.${format}`)}
            save={() => (result?.ok ? downloadQuiz(result.value, format) : undefined)}
          />
          <p className="muted exam-dialog__hint">{t(`quiz.${format}Hint`)}</p>
        </div>
      ))}
      <p>{t('quiz.untested')}</p>
    </div>
  );
}

/** The grading results, with one row per answer that opens its run, and CSV export. */
import { Check, CircleHelp, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import {
  formatGradedAnswersCsv,
  formatGradedAnswersCsvFile,
  makeAnswerLinksAbsolute,
} from '../../../lessons/gradedAnswersCsv';
import type { GradedAnswer } from '../../../lessons/grading';
import { truncateWithEllipsis } from '../../../scenario/validationProblems';
import { showNotice } from '../../state/stores/noticeStore';
import { pageStore } from '../../state/stores/globalUiStore';
import type { App } from '../../state/context/appContext';
import { useApp } from '../../state/context/appContext';
import { getUrlWithFragment } from '../../lib/pageUrl';
import { Button } from '../../components/Button';
import { CopyField, useCopyField } from '../../components/CopyField';
import { Table } from '../../components/Table';
import { Chip } from '../../components/Chip';
import { ExportButton } from '../notices/ExportButton';
import { formatTime, formatNumber } from '../../../i18n/formatNumbersAndTimes';
import { downloadText } from '../../lib/download';
import type { GradingResult } from './gradingStore';
import { getRunLanguage } from '../../../i18n/timeUnit';

/** Opens an answer's run, with a notice that leads back to the table. */
async function openAnswer({ runAccess }: App, { link }: GradedAnswer, by: string): Promise<void> {
  pageStore.setState({ dialog: null });
  await runAccess.openLink(link, 'push');
  if (pageStore.getState().loadError !== null) return;
  const way = { key: 'answers.back', go: () => pageStore.setState({ dialog: 'answers' }) };
  showNotice({ key: 'notice.answer', values: { by }, tone: 'watch', way });
}

export function GradedAnswersTable({
  checked: { answers },
}: {
  readonly checked: GradingResult;
}): ReactNode {
  const { t } = useTranslation();
  return (
    <>
      <Table
        className="answers__table"
        columns={[t('answers.who'), t('answers.result'), t('answers.when'), t('answers.acts')]}
      >
        {answers.map((answer, index) => (
          <Row key={index} answer={answer} />
        ))}
      </Table>
      <ExportButtons answers={answers} />
    </>
  );
}

function Row({ answer }: { readonly answer: GradedAnswer }): ReactNode {
  const app = useApp();
  const { t, i18n } = useTranslation();
  const { by, note, task, event, atMs, acts, why, link, columns = {} } = answer;
  const details = Object.values(columns).filter((cell) => !note.includes(cell));
  const author = by || note || t('answers.nobody');
  return (
    <tr>
      <th scope="row">
        {link === '' ? (
          <bdi>{author}</bdi>
        ) : (
          <Button
            variant="link"
            className="answers__open"
            label={author}
            aria-label={t('answers.open', { who: author })}
            onPress={() => void openAnswer(app, answer, author)}
          >
            <bdi>{author}</bdi>
          </Button>
        )}
        {by !== '' && note !== '' && note !== by && (
          <span className="note answers__more" dir="auto">
            {note}
          </span>
        )}
        {details.length > 0 && (
          <span className="note answers__more" dir="auto">
            {truncateWithEllipsis(details.join(' · '), 120)}
          </span>
        )}
        {task !== null && (
          <span className="note answers__more" dir="auto">
            {task}
          </span>
        )}
        {why !== undefined && <span className="note answers__more">{why}</span>}
      </th>
      <td>
        <Result answer={answer} />
      </td>
      <td>
        {atMs !== null && formatTime(Math.round(atMs) * 1000, getRunLanguage({}, i18n.language))}
        {event !== null && (
          <span className="note answers__more">
            {t('answers.event', { event: formatNumber(event, 0, i18n.language) })}
          </span>
        )}
      </td>
      <td>{acts}</td>
    </tr>
  );
}

/** Shows an icon and a label, so that the result never depends on color alone. */
function Result({ answer: { solved, task, link } }: { readonly answer: GradedAnswer }): ReactNode {
  const { t } = useTranslation();
  const [Icon, labelKey] = solved
    ? ([Check, 'answers.yes'] as const)
    : task === null
      ? ([CircleHelp, link === '' ? 'answers.noLink' : 'answers.unclear'] as const)
      : ([X, 'answers.no'] as const);
  return (
    <Chip tone={solved ? 'good' : 'plain'} icon={Icon}>
      {t(labelKey)}
    </Chip>
  );
}

function ExportButtons({ answers }: { readonly answers: readonly GradedAnswer[] }): ReactNode {
  const { t } = useTranslation();
  const rows = makeAnswerLinksAbsolute(answers, getUrlWithFragment(''));
  const { field, button, isCopied, isBlocked } = useCopyField(formatGradedAnswersCsv(rows));
  return (
    <div className="row">
      <Button variant="outlined" {...button}>
        {t(isCopied ? 'answers.copied' : 'answers.copy')}
      </Button>
      <ExportButton
        label={t('answers.save')}
        save={() => downloadText('answers.csv', formatGradedAnswersCsvFile(rows), 'text/csv')}
      />
      <CopyField {...field} label={t('answers.table')} rows={5} isHidden={!isBlocked} />
      {isBlocked && <p role="alert">{t('answer.byHand')}</p>}
    </div>
  );
}

/** Prints or downloads one worksheet per student, for a number of students or a roster. */
import { Printer } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_WORKSHEETS } from '../../../../export/exam/examLimits';
import type {
  WorksheetContents,
  WorksheetOptions,
} from '../../../../export/exam/worksheetDocument';
import {
  WORKSHEET_CONTENTS,
  buildWorksheetElement,
  renderWorksheetHtml,
} from '../../../../export/exam/worksheetDocument';
import { countSheetPages, estimateKeyPages } from '../../../../export/exam/worksheetPages';
import type { WorksheetSet } from '../../../../export/exam/worksheets';
import { buildWorksheets } from '../../../../export/exam/worksheets';
import type { SvgNode } from '../../../../export/svgTree';
import type { LoadedLesson } from '../../../../lessons';
import { Button } from '../../../components/Button';
import { Checkbox } from '../../../components/forms/Checkbox';
import { FileButton, handleFileDrop } from '../../../components/forms/FileInput';
import { Select } from '../../../components/forms/Select';
import { ExportButton } from '../../../features/notices/ExportButton';
import { downloadText, toFileName } from '../../../lib/download';
import { PrintPreview } from '../../../features/export/PrintPreview';
import type { RosterFile } from './ChosenRoster';
import { ChosenRoster, readRosterFile } from './ChosenRoster';
import { BuildStatus, CountField, ProblemList, parseCount } from './ExamControls';
import type { ExamBuilder } from './useExamBuild';
import { useExamBuild } from './useExamBuild';
import '../../../../styles/worksheet.css';

const PREVIEWED_SHEETS = 3;

interface Printout extends WorksheetOptions {
  readonly set: WorksheetSet;
}

const buildPrintout = (printout: Printout): SvgNode =>
  buildWorksheetElement(printout.set, printout);

function buildPreview({ set, ...options }: Printout): SvgNode {
  const sheets = options.contents === 'key' ? set.sheets : set.sheets.slice(0, PREVIEWED_SHEETS);
  return buildWorksheetElement({ ...set, sheets }, options);
}

export function WorksheetForm({ loaded }: { readonly loaded: LoadedLesson }): ReactNode {
  const { t } = useTranslation();
  const { title } = loaded.lesson;
  const [countText, setCountText] = useState('30');
  const [file, setFile] = useState<RosterFile | null>(null);
  const [contents, setContents] = useState<WorksheetContents>('both');
  const [isDoubleSided, setDoubleSided] = useState(false);
  const roster = file?.roster.ok ? file.roster : null;
  const students =
    file === null ? parseCount(countText, MAX_WORKSHEETS) : (roster?.value.students ?? null);
  const { progress, result } = useExamBuild(
    useMemo(
      (): ExamBuilder<WorksheetSet> | null =>
        students === null ? null : (report) => buildWorksheets(loaded, students, report),
      [loaded, students],
    ),
  );
  const printout = useMemo(
    () => (result?.ok ? { set: result.value, contents, isDoubleSided } : null),
    [result, contents, isDoubleSided],
  );
  const disabledReason = printout === null ? t('worksheet.notReady') : null;
  const openRoster = (chosen: File): void => void readRosterFile(chosen).then(setFile);
  const dropRoster = handleFileDrop(openRoster);
  const download = (): void => {
    if (printout === null) return;
    const name = `${toFileName(title)}-${contents === 'key' ? 'key' : 'worksheets'}.html`;
    downloadText(name, renderWorksheetHtml(printout.set, printout), 'text/html');
  };
  const describe = (set: WorksheetSet): string => {
    const { length } = set.sheets;
    const key = contents !== 'sheets' && t('worksheet.keyPages', { count: estimateKeyPages(set) });
    if (contents === 'key') return key || '';
    return [
      t('worksheet.ready', {
        count: length,
        pages: t('worksheet.pages', { count: countSheetPages(set, isDoubleSided) }),
      }),
      key,
      length > 1 && t(isDoubleSided ? 'worksheet.printDoubleSided' : 'worksheet.printSingleSided'),
      length > PREVIEWED_SHEETS && t('worksheet.shortPreview', { count: PREVIEWED_SHEETS }),
    ]
      .filter(Boolean)
      .join(' ');
  };
  return (
    <div className="column exam-dialog" onDrop={dropRoster}>
      <p>{t('worksheet.intro', { title })}</p>
      <div className="row row--loose">
        {file === null ? (
          <CountField
            label={t('worksheet.count')}
            text={countText}
            max={MAX_WORKSHEETS}
            onChange={setCountText}
          />
        ) : (
          <ChosenRoster file={file} onChange={setFile} />
        )}
        <FileButton
          label={t('worksheet.chooseRoster')}
          tip={t('worksheet.rosterTip')}
          onChoose={([chosen]) => openRoster(chosen)}
        />
      </div>
      {file?.roster.ok === false && <ProblemList problems={file.roster.problems} />}
      <div className="row row--loose">
        <Select
          label={t('worksheet.contents')}
          layout="row"
          value={contents}
          options={WORKSHEET_CONTENTS.map((value) => ({
            value,
            label: t(`worksheet.contents.${value}`),
          }))}
          onChange={setContents}
        />
        <Checkbox
          label={t('worksheet.doubleSided')}
          checked={isDoubleSided}
          onChange={setDoubleSided}
        />
        <Button
          variant="primary"
          tip={t('worksheet.printTip')}
          icon={Printer}
          disabledReason={disabledReason}
          onPress={() => window.print()}
        >
          {t('worksheet.print')}
        </Button>
        <ExportButton
          disabledReason={disabledReason}
          label={t('worksheet.download')}
          save={download}
        />
      </div>
      <BuildStatus
        progress={progress}
        result={result}
        describe={describe}
        notes={roster?.notes ?? []}
      />
      {printout !== null && (
        <PrintPreview
          label={t('worksheet.preview')}
          content={printout}
          build={buildPrintout}
          buildPreview={buildPreview}
        />
      )}
    </div>
  );
}

/** Lets the type checker verify the key and the values in each call of `t`. List a new file of texts here. */
/* oxlint-disable typescript/consistent-type-imports -- an import statement would list each file twice */
import type { DefaultNamespace, Namespace, TOptions } from 'i18next';
import type { PageActionId } from '../../state/actions/pageActions';

export type PageTexts = Record<`${'key' | 'button'}.${PageActionId}`, string> &
  typeof import('../../../i18n/en/faultEditor').faultEditorTexts &
  typeof import('../../../i18n/en/ambiguousNumberMessage').ambiguousNumberTexts &
  typeof import('../../../i18n/en/code/assignment').assignmentTexts &
  typeof import('../../../i18n/en/backup').backupTexts &
  typeof import('../../../i18n/en/batchRuns').batchRunTexts &
  typeof import('../../../i18n/en/clusterView').stageTexts &
  typeof import('../../../i18n/en/branch').branchTexts &
  typeof import('../../../i18n/en/quizMe').quizMeTexts &
  typeof import('../../../i18n/en/comments').commentTexts &
  typeof import('../../../i18n/en/compare').compareTexts &
  typeof import('../../../i18n/en/teach/conditionEditor').conditionEditorTexts &
  typeof import('../../../i18n/en/simulate/counterexample').counterexampleTexts &
  typeof import('../../../i18n/en/teach/courseSite').courseSiteTexts &
  typeof import('../../../i18n/en/detailsPanel').detailsPanelTexts &
  typeof import('../../../i18n/en/dialogs').dialogTexts &
  typeof import('../../../i18n/en/embed').embedTexts &
  typeof import('../../../i18n/en/endings').endingsTexts &
  typeof import('../../../i18n/en/exerciseAnswer').exerciseAnswerTexts &
  typeof import('../../../i18n/en/simulate/exerciseForm').exerciseFormTexts &
  typeof import('../../../i18n/en/export').exportTexts &
  typeof import('../../../i18n/en/slides').slidesTexts &
  typeof import('../../../i18n/en/faultActions').faultActionTexts &
  typeof import('../../../i18n/en/glossary').glossaryTexts &
  typeof import('../../../i18n/en/teach/grading').gradingTexts &
  typeof import('../../../i18n/en/learn/homeworkPlayer').homeworkPlayerTexts &
  typeof import('../../../i18n/en/initialPage').initialPageTexts &
  typeof import('../../../i18n/en/teach/instructor').instructorTexts &
  typeof import('../../../i18n/en/learn/learn').learnTexts &
  typeof import('../../../i18n/en/legend').legendTexts &
  typeof import('../../../i18n/en/scenarioEdit').scenarioEditTexts &
  typeof import('../../../i18n/en/scenarioDescription').scenarioDescriptionTexts &
  typeof import('../../../i18n/en/teach/lessonEditor').lessonEditorTexts &
  typeof import('../../../i18n/en/learn/lessonPlayer').lessonPlayerTexts &
  typeof import('../../../i18n/en/loadError').loadErrorTexts &
  typeof import('../../../i18n/en/logGrid').logGridTexts &
  typeof import('../../../i18n/en/menus').menuTexts &
  typeof import('../../../i18n/en/simulate/myScenarios').myScenariosTexts &
  typeof import('../../../i18n/en/notices').noticeTexts &
  typeof import('../../../i18n/en/offline').offlineTexts &
  typeof import('../../../i18n/en/heldMessages').heldMessageTexts &
  typeof import('../../../i18n/en/teach/presentationMode').presentationModeTexts &
  typeof import('../../../i18n/en/print').printTexts &
  typeof import('../../../i18n/en/code/programConsent').programConsentTexts &
  typeof import('../../../i18n/en/code/programEditor').programEditorTexts &
  typeof import('../../../i18n/en/code/programSteps').programStepsTexts &
  typeof import('../../../i18n/en/code/pythonProgress').pythonProgressTexts &
  typeof import('../../../i18n/en/why').whyTexts &
  typeof import('../../../i18n/en/rules').ruleTexts &
  typeof import('../../../i18n/en/stepCard').stepCardTexts &
  typeof import('../../../i18n/en/simulate/scenarioLibrary').scenarioLibraryTexts &
  typeof import('../../../i18n/en/teach/scorm').scormTexts &
  typeof import('../../../i18n/en/screenReader').screenReaderTexts &
  typeof import('../../../i18n/en/settings').settingsTexts &
  typeof import('../../../i18n/en/shareLinkNotices').linkNoticeTexts &
  typeof import('../../../i18n/en/storage').storageTexts &
  typeof import('../../../i18n/en/steps').stepsTexts &
  typeof import('../../../i18n/en/learn/taskSubmission').taskSubmissionTexts &
  typeof import('../../../i18n/en/teach/teach').teachTexts &
  typeof import('../../../i18n/en/timeNavigation').timeNavigationTexts &
  typeof import('../../../i18n/en/timeline').timelineTexts &
  typeof import('../../../i18n/en/topology').topologyTexts &
  typeof import('../../../i18n/en/simulate/whatIf').whatIfTexts &
  typeof import('../../../i18n/en/workedExample').workedExampleTexts &
  typeof import('../../../i18n/en/teach/worksheet').worksheetTexts;

/** Without the suffix for a plural form or a context. */
type BaseKey<Key> = Key extends `${infer Base}_${string}` ? Base : Key;
type Templates = { [Key in keyof PageTexts as BaseKey<Key>]: PageTexts[Key] };

/** A computed key has the type `string`, and is left to `translationKeys.test.ts`. */
type KnownKey<Key> = string extends Key ? string : keyof Templates;

type Placeholders<Template> = Template extends `${string}{{${infer Inside}}}${infer Rest}`
  ? (Inside extends `${infer Name},${string}` ? Name : Inside) | Placeholders<Rest>
  : never;
type ValueNames<Key> = Key extends keyof Templates ? Placeholders<Templates[Key]> : never;

type Values<Name extends string> = Readonly<Record<Name, unknown> & Record<string, unknown>>;
type ValueArguments<Key> = [ValueNames<Key>] extends [never]
  ? [TOptions?]
  : [Values<ValueNames<Key>>];

declare module 'i18next' {
  /** Turns off i18next's own signatures, which either accept every key or reject all computed keys. */
  interface CustomTypeOptions {
    resources: { translation: Record<never, string> };
  }

  interface TFunction<Ns extends Namespace = DefaultNamespace, KPrefix = undefined> {
    /** The texts of captions and algorithms are loaded with the run, and have their own tests. */
    (key: string, values: Values<'ns'>): string;
    (keyAndFallback: readonly [string, keyof Templates], values?: TOptions): string;
    <Key extends string>(key: Key & NoInfer<KnownKey<Key>>, ...values: ValueArguments<Key>): string;
  }
}

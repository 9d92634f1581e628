/** The page objects for the tabs of the details panel. `StepsPage` has the rows of Steps. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';

type PanelName = Parameters<ConclavePage['openPanel']>[0];

class Panel {
  readonly body: Locator;

  constructor(
    protected readonly conclave: ConclavePage,
    private readonly name: PanelName,
  ) {
    this.body = conclave.page.getByRole('tabpanel', { name });
  }

  async open(): Promise<this> {
    await this.conclave.openPanel(this.name);
    await expect(this.body).toBeVisible();
    return this;
  }

  section(name: string | RegExp): Locator {
    const heading = this.conclave.page.getByRole('heading', { name, exact: true });
    return this.body.locator('section', { has: heading });
  }
}

export class OverviewPanel extends Panel {
  readonly content = this.body.locator('.overview');
  readonly previousRange = this.conclave.button('Previous election');
  /** The rows of the table of nodes. The first is its header. */
  readonly nodeRows = this.body.getByRole('grid', { name: 'Nodes' }).getByRole('row');
  readonly crashedNodes = this.nodeRows.filter({ hasText: 'crashed' }).getByRole('rowheader');
  /** Reveals the answer to an exercise. */
  readonly showAnswer = this.conclave.details.getByRole('button', { name: 'Show the answer' });

  readonly logs = this.body.getByRole('table', { name: /^Logs/ });
  readonly logsToggle = this.body.locator('summary', { hasText: 'Logs' });
  /** The rows of the log grid. The first is its header. */
  readonly logRows = this.logs.getByRole('row');
  readonly logIndexes = this.logs.getByRole('columnheader');
  readonly earlierEntries = this.conclave.button('Earlier entries');
  readonly visibleEntries = this.body.getByRole('slider', { name: 'Visible entries' });
  readonly candidate = this.body.getByRole('combobox', { name: 'Who would vote for' });

  constructor(conclave: ConclavePage) {
    super(conclave, 'Overview');
  }

  logOwner(row: number): Locator {
    return this.logRows.nth(row).getByRole('rowheader');
  }

  logEntries(row: number): Locator {
    return this.logRows.nth(row).getByRole('cell');
  }

  votesFor(id: string): Locator {
    return this.body.getByRole('table', { name: `Votes for ${id}` });
  }

  /** Returns the number of election messages by type. */
  async getMessageCounts(): Promise<Record<string, number>> {
    const rows = this.body.getByRole('table', { name: 'Election messages' }).getByRole('row');
    const [, ...types] = await rows.allInnerTexts();
    return Object.fromEntries(
      types.map((row) => row.split('\t')).map(([type = '', count]) => [type, Number(count)]),
    );
  }
}

export class StepCard extends Panel {
  readonly card = this.body.getByRole('region', { name: /^What / });
  readonly picker = this.card.getByRole('group', { name: 'Events of this step' });
  readonly questions = this.card.locator('.step-card__question');
  /** Goes to the event that sent the message or set the timer. */
  readonly earlier = this.card.getByRole('button', { name: / earlier$/ });
  readonly allRules = this.card.getByRole('button', { name: 'All rules' });
  readonly appliedRules = this.body.locator('.all-rules [aria-current=step]');

  constructor(conclave: ConclavePage) {
    super(conclave, 'Steps');
  }

  conditions(rule: string): Locator {
    return this.body.getByRole('list', { name: `Conditions for ${rule}` });
  }
}

export class NodePanel extends Panel {
  readonly node = this.conclave.details.getByRole('combobox', { name: 'Node', exact: true });
  /** What screen readers announce about the changed variables. */
  readonly announcement = this.conclave.page.getByRole('status').filter({ hasText: 'changed:' });
  /** The link to the last event that the node handled. */
  readonly lastEvent = this.body.getByRole('button', { name: /^Event \d+ at / });
  readonly variableGroups = this.body.getByRole('rowheader');
  readonly prediction = this.section('What happens next');
  readonly localTimers = this.section('Timers (local clock)');
  readonly inbox = this.body.getByRole('listitem');

  constructor(conclave: ConclavePage) {
    super(conclave, 'Node');
  }

  variable(name: string): Locator {
    return this.body
      .getByRole('table', { name: 'Variables' })
      .getByRole('row')
      .filter({ has: this.conclave.button(name) });
  }

  /** The button that shows a variable's description. */
  variableName(name: string): Locator {
    return this.variable(name).getByRole('button');
  }
}

export class ChecksPanel extends Panel {
  readonly headings = this.body.getByRole('heading');
  /** The IDs of the simulator's checks on itself. */
  readonly selfChecks = this.body.getByText(/^E\d+$/);
  readonly violationLinks = this.body.getByRole('button', { name: /^Go to the violation at / });

  constructor(conclave: ConclavePage) {
    super(conclave, 'Checks');
  }

  property(id: string): Locator {
    return this.body.getByRole('listitem').filter({ hasText: id });
  }
}

/** The page objects for injecting faults, editing them and choosing the next event. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { getMenuItem, openLinkMenuByMouse } from './menuHelpers';
import { chooseOption } from './select';

export class MessageCard {
  readonly card: Locator;
  readonly delay: Locator;

  constructor({ page }: ConclavePage) {
    this.card = page.getByRole('region', { name: /^Message n\d>n\d#\d+/ });
    this.delay = this.card.getByRole('textbox', { name: 'Delay in ms' });
  }

  action(name: string): Locator {
    return this.card.getByRole('button', { name, exact: true });
  }
}

export class NetworkDialog {
  readonly links: Locator;
  readonly loss: Locator;
  readonly minDelay: Locator;
  readonly maxDelay: Locator;
  readonly status: Locator;
  readonly apply: Locator;

  constructor(private readonly conclave: ConclavePage) {
    const { dialog } = conclave;
    this.links = dialog.getByRole('combobox', { name: 'Links' });
    this.loss = dialog.getByRole('textbox', { name: 'Message loss in percent' });
    this.minDelay = dialog.getByRole('textbox', { name: 'Minimum delay in ms' });
    this.maxDelay = dialog.getByRole('textbox', { name: 'Maximum delay in ms' });
    this.status = dialog.getByRole('status');
    this.apply = dialog.getByRole('button', { name: 'Apply', exact: true });
  }

  async openFromLink(from: string, to: string): Promise<void> {
    await openLinkMenuByMouse(this.conclave, from, to);
    await getMenuItem(this.conclave.page, /^Network settings/).click();
  }
}

/** The card in Steps that edits a command. */
export class FaultEditor {
  readonly card: Locator;
  readonly which: Locator;
  readonly time: Locator;
  readonly error: Locator;
  readonly remove: Locator;

  constructor({ details }: ConclavePage) {
    this.card = details.getByRole('region', { name: 'Edit faults' });
    this.which = this.card.getByRole('combobox', { name: 'Fault' });
    this.time = this.card.getByRole('textbox', { name: 'Time' });
    this.error = this.card.getByRole('alert');
    this.remove = this.card.getByRole('button', { name: 'Remove' });
  }

  node(id: string): Locator {
    return this.card.getByRole('button', { name: id, exact: true });
  }

  async enterTime(time: string): Promise<void> {
    await this.time.fill(time);
    await this.time.press('Enter');
  }

  async scheduleCrash(node: string, time: string): Promise<void> {
    await chooseOption(this.which, 'Schedule a new fault');
    await chooseOption(this.card.getByRole('combobox', { name: 'Target' }), node);
    await this.enterTime(time);
  }
}

/** The list from which the user chooses the next event. */
export class PendingEvents {
  readonly heading: Locator;
  readonly list: Locator;
  readonly items: Locator;
  readonly messages: Locator;
  /** The note above the cluster view while events are on hold. */
  readonly banner: Locator;
  /** The banner's button that opens the list. */
  readonly choose: Locator;
  readonly holdDiskWrites: Locator;
  readonly heldKinds: Locator;
  readonly releaseAll: Locator;

  constructor(private readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.heading = page.getByRole('heading', { name: 'What happens next?' });
    this.list = page.getByRole('list', { name: 'Pending events, earliest first' });
    this.items = this.list.getByRole('button');
    this.messages = this.items.filter({ hasText: '→' });
    this.banner = conclave.stage.locator('xpath=..').getByText('Events on hold');
    this.choose = conclave.button('Choose');
    this.holdDiskWrites = conclave.button('Disk writes');
    this.heldKinds = page.getByText(/On hold: /);
    this.releaseAll = conclave.details.getByRole('button', { name: 'Release all events' });
  }

  async open(): Promise<void> {
    await this.conclave.chooseFromMenu('Choose what happens next');
  }

  /** Returns an item's text without its shortcut digit and due time. */
  async getLabel(index: number): Promise<string> {
    return (await this.items.nth(index).locator('.choosing__what').textContent()) ?? '';
  }
}

import { planPanelTypes } from '../../../protocol/planning';
import { commands, type CommandId } from '../../shared/commands';
import { registerDesignPages } from '../../shared/page-panel';
import type { Feature } from '../../shared/services';
import { parseValues } from './messages';
import { createPlanPanel, type PlanPage } from './panel';

/** How many more virtual machines fit, and which hosts they need. */
const capacity: PlanPage = { view: 'capacity', title: 'Capacity', parts: ['more', 'hosts', 'replaced'] };

/** Updates of all hosts, one after the other. */
const maintenance: PlanPage = { view: 'maintenance', title: 'Maintenance', parts: ['maintenance'] };

function registerPlans(page: PlanPage, command: CommandId, what: string): Feature {
  return (services) =>
    registerDesignPages(services, {
      type: planPanelTypes[page.view],
      title: page.title,
      command,
      what,
      create: (panel, uri, owner, kept) =>
        createPlanPanel(services, page, panel, uri, owner, parseValues(kept['values'])),
    });
}

export const registerCapacity = registerPlans(capacity, commands.planCapacity, 'plan the capacity');
export const registerMaintenance = registerPlans(maintenance, commands.planMaintenance, 'plan the maintenance');

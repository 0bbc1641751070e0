/** Asks the questions of New Design… in one quick pick. Each is a list, so the mouse is enough; some also take typed answers. */
import * as vscode from 'vscode';
import {
  commonMachineCounts,
  commonNodes,
  defaultAnswers,
  maxMachinesThatFit,
  namePrefixes,
  readClusterName,
  readMachineCount,
  readNodes,
  releases,
  storageChoices,
  type NewDesignAnswers,
  type ClusterKind,
  type NodeSizing,
  type StorageKind,
  type ParsedAnswer,
} from './choices';

/** A row of the list. Without `answer` it explains why the typed text is not valid. */
interface Choice extends vscode.QuickPickItem {
  readonly answer?: Partial<NewDesignAnswers>;
}

interface Question {
  readonly prompt: string;
  readonly choices: readonly Choice[];
  /** Returns the row for a typed text. Without this function, typing filters the list. */
  readonly typed?: (text: string) => Choice;
}

const kindNames: readonly (readonly [ClusterKind, string, string])[] = [
  ['hyper-v', '$(vm) Hyper-V cluster', 'Virtual machines that restart on another node'],
  ['sql-server', '$(database) SQL Server cluster', 'A failover cluster instance with disks for data and logs'],
  ['file-server', '$(folder) File server cluster', 'File shares on a disk that moves between the nodes'],
];

const storageNames: Readonly<Record<StorageKind, vscode.QuickPickItem>> = {
  csv: { label: 'SAN with Cluster Shared Volumes', detail: 'Every node runs virtual machines from the same volumes' },
  direct: { label: 'Storage Spaces Direct', detail: 'Pools the local drives of the nodes' },
  disks: { label: 'SAN with a disk for each virtual machine', detail: 'Each disk moves with its virtual machine' },
};

/** Creates a question that lists some values and reads others from the typed text. */
function openQuestion<T>(
  prompt: string,
  values: readonly T[],
  choiceOf: (value: T) => Choice,
  read: (text: string) => ParsedAnswer<T>,
): Question {
  const typed = (text: string): Choice => {
    const result = read(text);
    return 'value' in result ? choiceOf(result.value) : { label: `$(info) ${result.problem}` };
  };
  return { prompt, choices: values.map(choiceOf), typed };
}

function askKind(): Question {
  return {
    prompt: 'Select what the cluster runs',
    choices: kindNames.map(([kind, label, detail]) => ({
      label,
      detail,
      answer: kind === 'hyper-v' ? { kind } : { kind, storage: 'disks', machines: 0 },
    })),
  };
}

function askRelease(): Question {
  return {
    prompt: 'Select the release of the nodes',
    choices: releases.map((release) => ({ label: release.name, answer: { release } })),
  };
}

function askNodes({ release }: NewDesignAnswers): Question {
  const choiceOf = (nodes: NodeSizing): Choice => ({
    label: `${nodes.count} nodes with ${nodes.memoryGb} GB each`,
    answer: { nodes },
  });
  const prompt = 'Select the nodes, or type others, such as 5 x 384GB';
  return openQuestion(prompt, commonNodes, choiceOf, (text) => readNodes(text, release));
}

function askStorage(answers: NewDesignAnswers): Question {
  return {
    prompt: 'Select the storage of the virtual machines',
    choices: storageChoices(answers).map((storage) => ({ ...storageNames[storage], answer: { storage } })),
  };
}

function askMachines(answers: NewDesignAnswers): Question {
  const choiceOf = (machines: number): Choice => ({
    label: `${machines === 0 ? 'No' : machines} virtual ${machines === 1 ? 'machine' : 'machines'}`,
    answer: { machines },
  });
  const counts = commonMachineCounts.filter((count) => count <= maxMachinesThatFit(answers));
  const prompt = 'Select the number of virtual machines, or type another';
  return openQuestion(prompt, counts, choiceOf, (text) => readMachineCount(text, answers));
}

function askName({ kind }: NewDesignAnswers): Question {
  const choiceOf = (name: string): Choice => ({ label: name, description: 'Create the design', answer: { name } });
  const prompt = 'Select the name of the cluster, or type another';
  return openQuestion(prompt, [`${namePrefixes[kind]}-CLUSTER`], choiceOf, readClusterName);
}

function questionsFor({ kind }: NewDesignAnswers): readonly ((answers: NewDesignAnswers) => Question)[] {
  return [askKind, askRelease, askNodes, ...(kind === 'hyper-v' ? [askStorage, askMachines] : []), askName];
}

/** Asks for the answers of a new design. Undefined if the user cancels. */
export function askForDesign(): Promise<NewDesignAnswers | undefined> {
  const list = vscode.window.createQuickPick<Choice>();
  list.title = 'New Design';
  list.ignoreFocusOut = true;
  /** The selected row of each question that is answered. Back removes the last one. */
  const chosen: Choice[] = [];
  let question = askKind();

  const answers = (): NewDesignAnswers => chosen.reduce((all, { answer }) => ({ ...all, ...answer }), defaultAnswers);
  const showChoices = (): void => {
    const typed = list.value.trim() === '' ? undefined : question.typed?.(list.value);
    list.items = typed ? [{ ...typed, alwaysShow: true }] : question.choices;
  };
  /** Shows the first question without an answer. Returns false if there is none. */
  const showNextQuestion = (): boolean => {
    const questions = questionsFor(answers());
    const ask = questions[chosen.length];
    if (!ask) return false;
    question = ask(answers());
    list.step = chosen.length + 1;
    list.totalSteps = questions.length;
    list.buttons = chosen.length > 0 ? [vscode.QuickInputButtons.Back] : [];
    list.placeholder = question.prompt;
    list.value = '';
    showChoices();
    return true;
  };

  return new Promise((resolve) => {
    list.onDidChangeValue(showChoices);
    list.onDidTriggerButton(() => {
      chosen.pop();
      showNextQuestion();
    });
    list.onDidAccept(() => {
      const [choice] = list.selectedItems;
      if (!choice?.answer) return;
      chosen.push(choice);
      if (showNextQuestion()) return;
      resolve(answers());
      list.hide();
    });
    list.onDidHide(() => {
      resolve(undefined);
      list.dispose();
    });
    showNextQuestion();
    list.show();
  });
}

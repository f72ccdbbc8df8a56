import type { RunbookCatalogue } from '../../catalogue';

/** The sentences about a jump host. */
export const JUMP_HOST: RunbookCatalogue = {
  '%s (%s, or its public address)': '%s (%s или его публичный адрес)',
  'Set login.jumpHost in the program, or -J in KVORUM_SSH, to %s, which stays up.':
    'Укажите в login.jumpHost программы или в -J в KVORUM_SSH узел %s: он продолжит работать.',
  'Set login.jumpHost in the program, or -J in KVORUM_SSH, to a machine outside the cluster.':
    'Укажите в login.jumpHost программы или в -J в KVORUM_SSH машину вне кластера.',
  'Or set it to %s, and run: %s': 'Или укажите %s и выполните: %s',
  'Then set it to a master that is done, and run the rest.':
    'Затем укажите уже готовый master-узел и выполните остальные шаги.',
  '%s is the jump host of this run, and the step %s would take it down. Nothing was changed.':
    '%s служит jump-хостом для этого запуска, а шаг %s отключил бы его. Ничего не изменено.',
  'warning: %s is the jump host of this run, and the step %s reboots or resets it. While it is down, no host can be reached.':
    'предупреждение: %s служит jump-хостом для этого запуска, а шаг %s перезагружает или сбрасывает его. Пока он не работает, все хосты недоступны.',
  'warning: dhctl %s drops your SSH keys when it switches to its own user, so the jump host may reject it. If it does, update Deckhouse to %s, or run this from the network of the masters.':
    'предупреждение: dhctl %s теряет ваши SSH-ключи при переходе на своего пользователя, поэтому jump-хост может отказать ему во входе. В этом случае обновите Deckhouse до %s или запустите ранбук из сети master-узлов.',
};

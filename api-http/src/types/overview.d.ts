/** The response of GET /admin/overview, without the fields that the page does not use. */
interface Overview {
  asked: string;
  time_millis: number;
  command_line: string;
  headline: string;
  problems: Problem[];
  ring: RingShape | null;
  members: Member[];
  transfers: TransferOverview;
  backups: Backup[];
  imports: Import[];
  history: History;
}

interface Problem {
  severity: 'critical' | 'warning' | 'info';
  kind: string;
  text: string;
  effect: string;
  advice: string;
  command: string;
  members: string[];
  since_millis?: number;
}

interface RingShape {
  epoch: number;
  partitions: number;
  replicas: number;
  replicas_up: number;
  owners: string[];
}

/** A member. It has no figures if it did not respond in time, and fewer with an earlier version. */
interface Member {
  id: string;
  http: string;
  /** 0 if the member has no port for operators, or did not respond. */
  operator_port: number;
  /** The port for Protocol Buffers; 0 if it is not open. */
  pb_port?: number;
  pb_connections?: number;
  /** Absent if the member has no port for Redis clients. */
  redis_port?: number;
  start_command: string;
  zone: string;
  state: string;
  partitions: number;
  partitions_ideal: number;
  hints_waiting: number;
  version?: string;
  commit?: string;
  /** One busy core is 100. */
  cpu_percent?: number;
  cores?: number;
  heap_used_bytes?: number;
  heap_max_bytes?: number;
  has_backup_folder?: boolean;
  last_backup_millis?: number;
  disk_used_bytes?: number;
  disk_free_bytes?: number;
  read_p99_micros?: number;
  write_p99_micros?: number;
  index_build?: IndexBuild;
}

/** The build of the entries of existing values. */
interface IndexBuild {
  partitions: number;
  partitions_left: number;
}

interface TransferOverview {
  paused: boolean;
  receivers: Receiver[];
  moves: Move[];
}

interface Receiver {
  to: string;
  partitions: number;
  partitions_left: number;
  bytes: number;
  bytes_total: number;
  eta_seconds: number | null;
}

/** A backup in progress. */
interface Backup {
  member: string;
  bytes: number;
  bytes_total: number;
  eta_seconds: number | null;
}

/** An import of a backup in progress. */
interface Import {
  member: string;
  partitions: number;
  partitions_total: number;
  eta_seconds: number | null;
}

interface Move {
  partition: number;
  from: string[];
  to: string;
  stage: string;
  bytes: number;
  bytes_total: number;
  last_error: string;
}

interface History {
  step_seconds: number;
  reads_per_second: number[];
  writes_per_second: number[];
  /** Shorter than the other lists, or empty, while members of an earlier version have run longer. */
  errors_per_second: number[];
  read_p99_micros: number[];
  write_p99_micros: number[];
}

package network.wcn.app.network;

import static java.util.stream.Collectors.joining;

import network.wcn.app.base.environment.BuildVersion;

/** Writes the settings of Docker Compose and Prometheus for all machines of a network. */
final class ToolSettings {
  private static final String NOTICE =
      "# wcn network writes this file anew whenever machines change.";

  private ToolSettings() {}

  /** Returns a service for each machine, which runs on that machine's folder beside the file. */
  static String compose(NetworkPlan plan) {
    return """
    %s
    # Put your own settings into compose.override.yaml. Copy this file beside a machine's folder, and run there:
    #   WCN_USER="$(id -u):$(id -g)" docker compose up --detach HOST
    x-server: &server
      image: wcn-server:%s
      # The owner of the folder.
      user: "${WCN_USER:?set it to UID:GID of the folder}"
      network_mode: host
      restart: unless-stopped
      stop_grace_period: 90s
      read_only: true
      tmpfs: [/tmp]
      cap_drop: [ALL]
      security_opt: ["no-new-privileges:true"]

    services:
    """
            .formatted(NOTICE, BuildVersion.current().text())
        + plan.staying().stream().map(ToolSettings::service).collect(joining());
  }

  private static String service(Machine machine) {
    return """
      "%1$s":
        <<: *server
        volumes: ["./%1$s:%2$s"]
    """
        .formatted(machine.host(), FolderWriter.INSTALLED);
  }

  /**
   * Returns the settings of Prometheus, which reads the list of machines again whenever it changes.
   */
  static String prometheus(String targetsFile) {
    return """
    global: {scrape_interval: 15s, evaluation_interval: 15s}
    rule_files: [/usr/lib/wcn/alerts.yml]
    scrape_configs: [{job_name: wcn, file_sd_configs: [{files: [%s]}]}]
    alerting: {alertmanagers: [{static_configs: [{targets: ['127.0.0.1:9093']}]}]}
    """
        .formatted(targetsFile);
  }

  static String prometheusTargets(NetworkPlan plan) {
    return plan.staying().stream()
        .map(machine ->
            "- {targets: ['%s'], labels: {machine: '%s'}}\n"
                .formatted(machine.httpAddress(), machine.host()))
        .collect(joining("", NOTICE + "\n", ""));
  }
}

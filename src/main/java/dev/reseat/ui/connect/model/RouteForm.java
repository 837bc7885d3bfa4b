package dev.reseat.ui.connect.model;

import dev.reseat.profile.SavedRoute;
import java.util.List;
import javafx.beans.property.StringProperty;

/// The texts typed for the way to a cluster, as [SavedRoute] explains them.
public record RouteForm(
        StringProperty through,
        StringProperty context,
        StringProperty namespace,
        StringProperty pod,
        StringProperty bastion) {
    public SavedRoute typed() {
        return new SavedRoute(
                through.get(), context.get(), namespace.get(), pod.get(), bastion.get());
    }

    List<StringProperty> parts() {
        return List.of(through, context, namespace, pod, bastion);
    }
}
